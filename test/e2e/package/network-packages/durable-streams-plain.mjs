// Without Holds: a producer that was idle for more than seven days resends its next batch forever. The script moves the clock to show it.
import { setTimeout as sleep } from 'node:timers/promises';
import { DurableStream, IdempotentProducer } from '@durable-streams/client';
import { DurableStreamTestServer } from '@durable-streams/server';

const server = new DurableStreamTestServer({ port: 0, host: '127.0.0.1' });
const url = `${await server.start()}/events`;
const stream = await DurableStream.create({ url, contentType: 'text/plain' });
const counts = { requests: 0, errors: 0 };
const producer = new IdempotentProducer(stream, 'p', {
  autoClaim: true,
  fetch(...args) {
    counts.requests++;
    return fetch(...args);
  },
  onError: () => counts.errors++,
});

for (const days of [0, 6, 8]) {
  const { now } = Date;
  Date.now = () => now() + days * 86_400_000;
  counts.requests = 0;
  producer.append('a');
  const isFlushed = await Promise.race([producer.flush().then(() => true), sleep(4000, false)]);
  console.log(
    `After ${days} idle days: flushed ${isFlushed}, ${counts.requests} requests, ${counts.errors} errors`,
  );
}
process.exit();
