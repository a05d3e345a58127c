// The idempotent producer of Durable Streams should store each item once, and need only a few requests for that.
import { setTimeout as sleep } from 'node:timers/promises';
import { DurableStream, IdempotentProducer } from '@durable-streams/client';
import { DurableStreamTestServer } from '@durable-streams/server';
import { atEnd, inEveryOrder, invariant, spec } from 'holds';

const PATH = '/events';

const events = inEveryOrder({
  name: 'durable-streams',
  network: true,
  tasks: {
    async server() {
      const server = new DurableStreamTestServer({ port: 4437, compression: false });
      await server.start();
      return {
        get stored() {
          const messages = server.store.has(PATH) ? server.store.read(PATH).messages : [];
          return messages.map(({ data }) => Buffer.from(data).toString()).join('');
        },
      };
    },
    async writer() {
      // The server must listen first.
      await sleep(100);
      const url = `http://server.invalid:4437${PATH}`;
      const stream = await DurableStream.create({ url, contentType: 'text/plain' });
      const counts = { requests: 0, errors: 0 };
      const producer = new IdempotentProducer(stream, 'p', {
        async fetch(...args) {
          // A replay continues after the violation, so the retries need an end.
          if (++counts.requests > 10) throw new Error('too many requests');
          return fetch(...args);
        },
        onError: () => counts.errors++,
      });
      const acknowledged: string[] = [];
      async function append(item: string) {
        const { errors } = counts;
        producer.append(item);
        await producer.flush();
        if (counts.errors === errors) acknowledged.push(item);
      }
      return { counts, acknowledged, a: () => append('a'), b: () => append('b') };
    },
  },
});

export const durableStreams = spec(events, {
  about: 'an idempotent producer',
  faults: { disconnect: 1 },
  properties: [
    invariant('two appends take few requests', ({ writer }) => (writer.counts?.requests ?? 0) < 6),
    atEnd('each acknowledged item is stored once', ({ server, writer }) =>
      (writer.acknowledged ?? []).every((item) => server.stored?.split(item).length === 2),
    ),
  ],
});
