// The worker of "Retries and idempotency", with a retry after a timer.
import { inEveryOrder, invariant, reachable, spec } from 'holds';

class Bank {
  keys = new Set<string>();
  async charge(key: string) { this.keys.add(key); }
}

class Jobs {
  open = ['job-1'];
  async next() { return this.open[0]; }
  async done(job: string) { this.open = this.open.filter((other) => other !== job); }
}

async function work(jobs: Omit<Jobs, 'open'>, bank: Omit<Bank, 'keys'>, isIdempotent: boolean) {
  const job = await jobs.next();
  if (job === undefined) return 'idle';
  const charge = () => bank.charge(isIdempotent ? job : crypto.randomUUID());
  await charge().catch(() => new Promise((resolve) => setTimeout(resolve, 1000)).then(charge));
  await jobs.done(job);
  return 'charged';
}

const model = inEveryOrder({
  name: 'charges',
  parameters: { isIdempotent: true },
  world: { jobs: new Jobs(), bank: new Bank() },
  tasks: { worker: ({ jobs, bank }, { isIdempotent }) => work(jobs, bank, isIdempotent) },
});

export const charges = spec(model, {
  about: 'a worker charges a customer despite faults',
  faults: { crash: 1, restart: 1, loss: 1 },
  properties: [
    invariant('one charge', ({ bank }) => bank.keys.size <= 1),
    reachable('the worker has charged', ({ worker }) => worker.result === 'charged'),
  ],
  variants: {
    'new-key-after-a-crash': { set: { isIdempotent: false, loss: 0 }, violates: 'one charge' },
    'new-key-after-a-loss': { set: { isIdempotent: false, crash: 0, restart: 0 }, violates: 'one charge' },
  },
});
