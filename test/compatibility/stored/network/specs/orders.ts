import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { inEveryOrder, invariant, type Spec, spec } from 'holds';

class Disk {
  keys: string[] = [];
  async read() {
    return [...this.keys];
  }
  async append(key: string) {
    this.keys.push(key);
  }
}

const model = inEveryOrder({
  name: 'orders',
  parameters: { keepsKey: true, recovers: true },
  network: true,
  world: () => ({ disk: new Disk() }),
  tasks: {
    async server({ disk }, { recovers }) {
      const seen = new Set(recovers ? await disk.read() : []);
      createServer(async ({ url = '' }, response) => {
        const isNew = !seen.has(url);
        seen.add(url);
        if (isNew) await disk.append(url);
        response.end();
      }).listen(3000);
      return { seen };
    },
    client: (_, { keepsKey }) => ({
      async order() {
        for (const attempt of [1, 2]) {
          const url = `http://server.invalid:3000/order-${keepsKey ? 1 : attempt}`;
          const options = { method: 'POST', signal: AbortSignal.timeout(5000) };
          if (await fetch(url, options).catch(() => undefined)) return;
          await sleep(1000);
        }
      },
    }),
  },
});

const PROPERTY = 'the order is placed once';

export const orders: Spec = spec(model, {
  about: 'a client retries a request over HTTP',
  properties: [invariant(PROPERTY, ({ disk }) => disk.keys.length <= 1)],
  variants: {
    delay: { set: { keepsKey: false }, violates: PROPERTY },
    'crash-and-restart': { set: { recovers: false, crash: 1, restart: 1 }, violates: PROPERTY },
  },
});
