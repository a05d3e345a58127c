// "Add crashes" on a network, with HTTP, a live fake as the disk, and a deadline for recovery.
import { createServer } from 'node:http';
import { atEnd, inEveryOrder, spec } from 'holds';

class FakeDisk {
  lines: string[] = [];
  async read() { return [...this.lines]; }
  async append(line: string) { this.lines.push(line); }
}

const model = inEveryOrder({
  name: 'restarts',
  parameters: { recovers: true },
  network: { settle: 5000 },
  world: () => ({ disk: new FakeDisk() }),
  tasks: {
    async server({ disk }, { recovers }) {
      const log = recovers ? await disk.read() : [];
      createServer(async (_, response) => {
        await disk.append('note');
        log.push('note');
        response.end();
      }).listen(3000);
      return { log };
    },
    client() {
      const saved: string[] = [];
      const post = () => fetch('http://server.invalid:3000', { method: 'POST' });
      return { saved, save: () => post().then(() => void saved.push('note'), () => {}) };
    },
  },
});

export const restarts = spec(model, {
  about: 'a server keeps what it has acknowledged',
  faults: { crash: 1, restart: 1 },
  scopes: { faults: { preemptions: 0 } },
  properties: [
    atEnd('a saved note is in the log', ({ server, client }) => !client.saved?.length || !server.log || server.log.includes('note')),
  ],
  variants: { forgets: { set: { recovers: false }, violates: 'a saved note is in the log' } },
});
