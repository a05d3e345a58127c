import { createServer } from 'node:http';
import { inEveryOrder, invariant, spec } from 'holds';

const shop = inEveryOrder({
  name: 'shop',
  network: true,
  tasks: {
    server() {
      const charges: unknown[] = [];
      createServer(({ url }, response) => response.end(`${charges.push(url)}`)).listen(80);
      return { charges };
    },
    client() {
      const charge = () => fetch('http://server.invalid/order-1', { method: 'POST' });
      return { pay: () => charge().catch(charge).then(({ ok }) => ok) }; // retries once
    },
  },
});

export const shopSpec = spec(shop, {
  about: 'a payment with a retry',
  faults: { disconnect: 1 },
  properties: [invariant('one charge at most', ({ server }) => (server.charges?.length ?? 0) <= 1)],
});
