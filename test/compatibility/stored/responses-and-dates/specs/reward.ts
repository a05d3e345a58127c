import { inEveryOrder, invariant, type Spec, spec } from 'holds';

const SATURDAY = 6;

class Points {
  total = 0;
  async get() {
    return this.total;
  }
  async set(total: number) {
    this.total = total;
  }
  async increment() {
    this.total++;
  }
}

async function reward({ points }: { points: Omit<Points, 'total'> }) {
  if (new Date().getUTCDay() === SATURDAY) await points.set((await points.get()) + 1);
  else await points.increment();
}

const world = () => ({ points: new Points() });
const tasks = { ann: reward, bob: reward };

const PROPERTY = 'both rewards count';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'reward', world: world(), tasks }),
  inEveryOrder({ name: 'reward-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'the code for one weekday loses an update',
    faults: { lateStart: 0, slowCall: 0 },
    properties: [
      invariant(
        PROPERTY,
        ({ ann, bob, points }) => ann.at !== 'done' || bob.at !== 'done' || points.total === 2,
      ),
    ],
    variants: { date: { set: { lateStart: 1 }, violates: PROPERTY } },
  }),
);
