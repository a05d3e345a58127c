import { inEveryOrder, invariant, spec } from 'holds';

class Disk {
  lines: string[] = [];
  async append(lines: string[]) { this.lines.push(...lines); }
}

function server({ disk }: { disk: Pick<Disk, 'append'> }) {
  let batch: string[] = [];
  let flushed: Promise<void> | undefined;
  async function flush() {
    await new Promise((resolve) => setTimeout(resolve, 50));
    await disk.append([...batch]);
    [batch, flushed] = [[], undefined];
  }
  const log = (line: string) => { batch.push(line); return (flushed ??= flush()); };
  return { ann: () => log('ann'), bob: () => log('bob') };
}

export const logger = spec(inEveryOrder({ name: 'logger', world: { disk: new Disk() }, tasks: { server } }), {
  about: 'a logger writes in batches',
  properties: [invariant('no line is lost', ({ server, disk }) => server.bob?.at !== 'done' || disk.lines.includes('bob'))],
});
