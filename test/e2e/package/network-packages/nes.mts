// A nes client that has subscribed should be connected and subscribed again after any break.
import { setTimeout as sleep } from 'node:timers/promises';
import Hapi from '@hapi/hapi';
import Nes from '@hapi/nes';
import { atEnd, inEveryOrder, spec } from 'holds';

const news = inEveryOrder({
  name: 'nes',
  network: true,
  tasks: {
    async server() {
      const server = Hapi.server({ port: 3000, host: 'localhost' });
      await server.register(Nes);
      server.subscription('/news');
      await server.start();
      return {
        get subscribers() {
          let count = 0;
          server.eachSocket(() => count++, { subscription: '/news' });
          return count;
        },
        publish: () => server.publish('/news', 'rain'),
      };
    },
    async client() {
      const client = new Nes.Client('ws://server.invalid:3000');
      client.onError = () => {};
      // The server must listen first, because the client does not repeat its first attempt.
      await sleep(100);
      await client.connect();
      await client.subscribe('/news', () => {});
      return {
        get isConnected() {
          return client.id !== null;
        },
      };
    },
  },
});

export const nes = spec(news, {
  about: 'a nes client that reconnects',
  faults: { disconnect: 1 },
  properties: [
    atEnd(
      'the client is subscribed again',
      ({ server, client }) => client.isConnected && Number(server.subscribers) > 0,
    ),
  ],
});
