import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { DEFAULT_WAITS, Ledger, NO_WAITS, sleep } from '../src/timing.ts';

async function relay({ mail }: { mail: Pick<Ledger, 'add' | 'has'> }) {
  const interval = setInterval(async () => {
    if (!(await mail.has('receipt'))) await mail.add('receipt');
  }, 1000);
  await sleep(2500);
  clearInterval(interval);
}

const world = () => ({ mail: new Ledger() });
const tasks = { relay };

const PROPERTY = 'one mail is sent';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'outbox', world: world(), tasks }),
  inEveryOrder({ name: 'outbox-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'a call outlasts a round of an interval',
    faults: NO_WAITS,
    properties: [invariant(PROPERTY, ({ mail }) => mail.entries.length <= 1)],
    variants: { 'slow-call': { set: DEFAULT_WAITS, violates: PROPERTY } },
  }),
);
