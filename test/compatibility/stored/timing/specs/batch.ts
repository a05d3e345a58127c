import { inEveryOrder, invariant, type Spec, spec } from 'holds';
import { DEFAULT_WAITS, Ledger, NO_WAITS, sleep } from '../src/timing.ts';

function server({ disk }: { disk: Pick<Ledger, 'add'> }) {
  let batch: string[] = [];
  let flushed: Promise<void> | undefined;
  async function flush() {
    await sleep(50);
    await disk.add(batch.join());
    [batch, flushed] = [[], undefined];
  }
  function log(line: string) {
    batch.push(line);
    flushed ??= flush();
    return flushed;
  }
  return { ann: () => log('ann'), bob: () => log('bob') };
}

const world = () => ({ disk: new Ledger() });
const tasks = { server };

const PROPERTY = 'no line is lost';

export const specs: readonly Spec[] = [
  inEveryOrder({ name: 'batch', world: world(), tasks }),
  inEveryOrder({ name: 'batch-live', world, tasks }),
].map((model) =>
  spec(model, {
    about: 'a request begins after a timer, while its batch is written',
    faults: NO_WAITS,
    properties: [
      invariant(
        PROPERTY,
        ({ server, disk }) =>
          server.bob?.at !== 'done' || disk.entries.some((lines) => lines.includes('bob')),
      ),
    ],
    variants: { 'late-start': { set: DEFAULT_WAITS, violates: PROPERTY } },
  }),
);
