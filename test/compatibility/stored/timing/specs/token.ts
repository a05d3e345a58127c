import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { DEFAULT_WAITS, Ledger, NO_WAITS } from '../src/timing.ts';

const MINUTE = 60_000;

function client({ api }: { api: Pick<Ledger, 'addOnce'> }) {
  let issuedAt = -Infinity;
  async function call() {
    if (Date.now() - issuedAt > 15 * MINUTE) {
      issuedAt = Date.now();
      await api.addOnce('login');
    }
    await api.addOnce(Date.now() - issuedAt > 10 * MINUTE ? 'expired' : 'valid');
  }
  return { ann: call, bob: call };
}

const world = () => ({ api: new Ledger() });
const tasks = { client };

const PROPERTY = 'no expired token is used';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'token', world: world(), tasks }),
  inEveryOrder({ name: 'token-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'a request begins just before a lifetime in memory ends',
    faults: NO_WAITS,
    properties: [invariant(PROPERTY, ({ api }) => !api.entries.includes('expired'))],
    variants: { 'late-start': { set: DEFAULT_WAITS, violates: PROPERTY } },
  }),
);
