import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { DEFAULT_WAITS, Ledger, NO_WAITS, sleep } from '../src/timing.ts';

type Clients = { jobs: Pick<Ledger, 'add' | 'has'> };

const primary = ({ jobs }: Clients) => jobs.add('done');

async function standby({ jobs }: Clients) {
  for (let polls = 0; polls < 3; polls++) {
    await sleep(1000);
    if (await jobs.has('done')) return;
  }
  await jobs.add('done');
}

const world = () => ({ jobs: new Ledger() });
const tasks = { primary, standby };

const PROPERTY = 'the job runs once';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'takeover', world: world(), tasks }),
  inEveryOrder({ name: 'takeover-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'one wait outlasts several timers of a task that polls',
    faults: NO_WAITS,
    properties: [invariant(PROPERTY, ({ jobs }) => jobs.entries.length <= 1)],
    variants: {
      'late-start': { set: DEFAULT_WAITS, violates: PROPERTY },
      'slow-call': { set: { slowCall: 1 }, violates: PROPERTY },
    },
  }),
);
