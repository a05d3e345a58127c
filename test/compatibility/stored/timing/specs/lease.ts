import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { Ledger, NO_WAITS } from '../src/timing.ts';

class Lease {
  expiresAt = 0;
  async take() {
    if (Date.now() < this.expiresAt) return false;
    this.expiresAt = Date.now() + 30_000;
    return true;
  }
}

async function work({
  lease,
  jobs,
}: {
  lease: Pick<Lease, 'take'>;
  jobs: Pick<Ledger, 'add' | 'has'>;
}) {
  if ((await lease.take()) && !(await jobs.has('done'))) await jobs.add('done');
}

const world = () => ({ lease: new Lease(), jobs: new Ledger() });
const tasks = { ann: work, bob: work };

const PROPERTY = 'the job runs once';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'lease', world: world(), tasks }),
  inEveryOrder({ name: 'lease-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'a task stalls until its lease has expired',
    faults: NO_WAITS,
    properties: [invariant(PROPERTY, ({ jobs }) => jobs.entries.length <= 1)],
    variants: { pause: { set: { pause: 1 }, violates: PROPERTY } },
  }),
);
