import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { DEFAULT_WAITS, Ledger, NO_WAITS, sleep } from '../src/timing.ts';

async function pay({ bank }: { bank: Pick<Ledger, 'addOnce'> }) {
  for (const key of ['first attempt', 'second attempt']) {
    const timeout = sleep(5000).then(() => 'timeout');
    if ((await Promise.race([bank.addOnce(key), timeout])) !== 'timeout') return;
  }
}

const world = () => ({ bank: new Ledger() });
const tasks = { ann: pay };

const PROPERTY = 'the card is charged once';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'charge', world: world(), tasks }),
  inEveryOrder({ name: 'charge-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'a call outlasts its timeout, and is retried with a new key',
    faults: NO_WAITS,
    properties: [invariant(PROPERTY, ({ bank }) => bank.entries.length <= 1)],
    variants: { 'slow-call': { set: DEFAULT_WAITS, violates: PROPERTY } },
  }),
);
