// The stored digest of this variant covers the key `interruptions`, although the source says `preemptions`.
import { inEveryOrder, invariant, spec } from 'holds';

class Counter {
  value = 0;
  async get() { return this.value; }
  async put(value: number) { this.value = value; }
  async increment() { this.value++; }
}

const add = async ({ counter }: { counter: Omit<Counter, 'value'> }, { atomic }: { atomic: boolean }) =>
  atomic ? counter.increment() : counter.put((await counter.get()) + 1);

const model = inEveryOrder({ name: 'adds', parameters: { atomic: true }, world: { counter: new Counter() }, tasks: { ann: add, bob: add } });

export const adds = spec(model, {
  about: 'two additions both count',
  properties: [invariant('both count', ({ ann, bob, counter }) => ann.at !== 'done' || bob.at !== 'done' || counter.value === 2)],
  variants: {
    overlaps: { set: { atomic: false, preemptions: 1 }, violates: 'both count' },
    short: { set: { atomic: false, maxSteps: 10 }, violates: 'both count' },
  },
});
