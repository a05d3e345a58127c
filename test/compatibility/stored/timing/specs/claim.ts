import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { DEFAULT_WAITS, Ledger, NO_WAITS } from '../src/timing.ts';

class Claims {
  expiresAt = 0;
  async claim() {
    if (Date.now() < this.expiresAt) return false;
    this.expiresAt = Date.now() + 60_000;
    return true;
  }
}

async function welcome({
  claims,
  mail,
}: {
  claims: Pick<Claims, 'claim'>;
  mail: Pick<Ledger, 'add'>;
}) {
  if (await claims.claim()) await mail.add('welcome');
}

const world = () => ({ claims: new Claims(), mail: new Ledger() });
const tasks = { ann: welcome, bob: welcome };

const PROPERTY = 'one mail is sent';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'claim', world: world(), tasks }),
  inEveryOrder({ name: 'claim-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'a task begins after an expiry that a fake has stored',
    faults: NO_WAITS,
    properties: [invariant(PROPERTY, ({ mail }) => mail.entries.length <= 1)],
    variants: { 'late-start': { set: DEFAULT_WAITS, violates: PROPERTY } },
  }),
);
