import { inEveryOrder, invariant, spec } from 'holds';

class Disk {
  lines: string[] = [];
  async append(lines: string[]) {
    this.lines.push(...lines);
  }
}

function server(
  { disk }: { disk: Pick<Disk, 'append'> },
  { resetsFirst }: { resetsFirst: boolean },
) {
  let batch: string[] = [];
  let flushed: Promise<void> | undefined;
  async function flush() {
    await new Promise((resolve) => setTimeout(resolve, 50));
    const lines = [...batch];
    if (resetsFirst) [batch, flushed] = [[], undefined];
    await disk.append(lines);
    if (!resetsFirst) [batch, flushed] = [[], undefined];
  }
  const log = (line: string) => {
    batch.push(line);
    flushed ??= flush();
    return flushed;
  };
  return { ann: () => log('ann'), bob: () => log('bob') };
}

const model = inEveryOrder({
  name: 'batches',
  parameters: { resetsFirst: true },
  world: { disk: new Disk() },
  tasks: { server },
});

export const batches = spec(model, {
  about: 'a logger writes in batches',
  faults: { lateStart: 1 },
  properties: [
    invariant(
      'no line is lost',
      ({ server, disk }) => server.bob?.at !== 'done' || disk.lines.includes('bob'),
    ),
  ],
  variants: {
    'resets-late': { set: { resetsFirst: false }, violates: 'no line is lost' },
    'two-late-starts': { set: { resetsFirst: false, lateStart: 2 }, violates: 'no line is lost' },
  },
});
