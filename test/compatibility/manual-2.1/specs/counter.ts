import { inEveryOrder, invariant, spec } from 'holds';

class Counter {
  value = 0;
  async get() { return this.value; }
  async set(value: number) { this.value = value; }
  async increment() { this.value++; }
}

const add = async ({ counter }: { counter: Omit<Counter, 'value'> }, { isAtomic }: { isAtomic: boolean }) =>
  isAtomic ? counter.increment() : counter.set((await counter.get()) + 1);

const counting = inEveryOrder({
  name: 'counter',
  parameters: { isAtomic: true },
  world: { counter: new Counter() },
  tasks: { ann: add, bob: add },
});

export const counterSpec = spec(counting, {
  about: 'two tasks add one',
  properties: [
    invariant('no update is lost', ({ ann, bob, counter }) => ann.at !== 'done' || bob.at !== 'done' || counter.value === 2),
  ],
  variants: { 'reads-then-writes': { set: { isAtomic: false }, violates: 'no update is lost' } },
});
