import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { DEFAULT_WAITS, Ledger, NO_WAITS, sleep } from '../src/timing.ts';

function page({ screen }: { screen: Pick<Ledger, 'addOnce'> }) {
  let isShown = false;
  async function show() {
    isShown = true;
    setTimeout(() => {
      isShown = false;
    }, 1000);
    await sleep(900);
    await screen.addOnce(isShown ? 'shown' : 'hidden');
  }
  return { ann: show, bob: show };
}

const world = () => ({ screen: new Ledger() });
const tasks = { page };

const PROPERTY = 'a banner stays for its time';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'banner', world: world(), tasks }),
  inEveryOrder({ name: 'banner-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'a request begins halfway to the timer of an earlier one',
    faults: NO_WAITS,
    properties: [invariant(PROPERTY, ({ screen }) => !screen.entries.includes('hidden'))],
    variants: { 'late-start': { set: DEFAULT_WAITS, violates: PROPERTY } },
  }),
);
