// A check that sends one request, and then sends itself a signal.
import { Redis } from 'ioredis';
import pg from 'pg';
import { postgres, redis } from '../../../checker/async/servers/server.ts';
import { ByHand } from './by-hand.ts';

const [url = '', request = '', signal] = process.argv.slice(2);

const [server, send] = url.startsWith('redis')
  ? [redis(url), () => new Redis(url).call(request)]
  : [postgres(url), () => new pg.Pool({ connectionString: url }).query(request)];

await ByHand.run({ server }, async (hand) => {
  await hand.step(hand.start('ann', send));
  process.kill(process.pid, signal);
  await new Promise(() => undefined);
});
