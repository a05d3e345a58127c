import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { DEFAULT_WAITS, Ledger, NO_WAITS } from '../src/timing.ts';

const send = ({ billing }: { billing: Pick<Ledger, 'addOnce'> }) =>
  billing.addOnce(`invoice of ${new Date().toISOString().slice(0, 10)}`);

const world = () => ({ billing: new Ledger() });
const tasks = { ann: send, bob: send };

const PROPERTY = 'one invoice is sent';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'invoice', world: world(), tasks }),
  inEveryOrder({ name: 'invoice-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'a task begins much later, and derives a key from the date',
    faults: NO_WAITS,
    properties: [invariant(PROPERTY, ({ billing }) => billing.entries.length <= 1)],
    variants: { 'late-start': { set: DEFAULT_WAITS, violates: PROPERTY } },
  }),
);
