import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { Ledger } from '../src/timing.ts';

const parameters = { skipsLow: false, skipsHigh: false };

async function record(
  { audit }: { audit: Pick<Ledger, 'add'> },
  { skipsLow, skipsHigh }: typeof parameters,
) {
  await audit.add('begun');
  const draw = Math.random();
  const isSkipped = (skipsLow && draw < 0.001) || (skipsHigh && draw > 0.999);
  if (!isSkipped) await audit.add('sampled');
}

const world = () => ({ audit: new Ledger() });
const tasks = { ann: record };

const PROPERTY = 'the request is sampled';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'sample', parameters, world: world(), tasks }),
  inEveryOrder({ name: 'sample-live', parameters, world, tasks }),
].map((model) =>
  spec(model, {
    about: 'a random number is almost 0 or almost 1',
    properties: [
      invariant(
        PROPERTY,
        ({ ann, audit }) => ann.at !== 'done' || audit.entries.includes('sampled'),
      ),
    ],
    variants: {
      'low-draw': { set: { skipsLow: true }, violates: PROPERTY },
      'high-draw': { set: { skipsHigh: true }, violates: PROPERTY },
    },
  }),
);
