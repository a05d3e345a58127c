import {
  anyStep,
  eventually,
  inEveryOrder,
  invariant,
  reachable,
  type Spec,
  spec,
  weak,
} from 'holds';
import { bank } from '../src/bank.ts';
import { type Jobs, work } from '../src/worker.ts';

class FakeJobs implements Jobs {
  open = [{ id: 1, amount: 30 }];

  async next() {
    return this.open[0];
  }
  async done(id: number) {
    this.open = this.open.filter((job) => job.id !== id);
  }
}

class FakeBank {
  charged = 0;
  keys = new Set<string>();

  async charge(amount: number, key: string) {
    if (this.keys.has(key)) return;
    this.keys.add(key);
    this.charged += amount;
  }
}

const worker = inEveryOrder({
  name: 'worker',
  parameters: { isIdempotent: true },
  world: { jobs: new FakeJobs(), bank: new FakeBank() },
  replaces: { bank },
  tasks: { worker: ({ jobs }, { isIdempotent }) => work(jobs, isIdempotent) },
});

const ONCE = 'the customer pays once';

export const workerSpec: Spec = spec(worker, {
  about: 'a worker that charges a customer despite faults',
  scopes: { crashes: { crash: 1, restart: 1 }, twice: { duplication: 1 } },
  properties: [
    invariant(ONCE, ({ bank }) => bank.charged <= 30),
    invariant('no call times out', ({ worker }) => worker.error !== 'no answer'),
    eventually('the job is done', ({ jobs }) => jobs.open.length === 0, {
      fairness: weak(anyStep),
    }),
    reachable('the worker has charged', ({ worker }) => worker.result === 'charged'),
  ],
  normalRun: 'the worker has charged',
  variants: {
    crashes: { set: { isIdempotent: false, crash: 1, restart: 1, duplication: 0 }, violates: ONCE },
    retries: { set: { isIdempotent: false, loss: 1, crash: 0, duplication: 0 }, violates: ONCE },
    twice: { set: { isIdempotent: false, crash: 0, duplication: 1 }, violates: ONCE },
    'times-out': { set: { loss: 1 }, violates: 'no call times out' },
    'stays-down': { set: { crash: 1, restart: 0, duplication: 0 }, violates: 'the job is done' },
  },
});
