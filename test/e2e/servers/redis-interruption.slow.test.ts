import { afterAll, expect, onTestFinished, test } from 'vitest';
import { redis } from '../../../checker/async/servers/server.ts';
import { DeadlinePassed } from '../../../checker/language/errors.ts';
import { endServers, missingRedis, redisServer } from '../../support/servers.ts';
import { ByHand } from './by-hand.ts';

afterAll(endServers);

// This process survives the signal, so the watchdog, which Windows lacks, cannot repair the result.
test.skipIf(missingRedis)('after a signal, a key gets its real time to live back', async () => {
  const server = await redisServer({ appendonly: 'no', save: '' });
  server.command('SET', 'holds:test', '1');
  server.command('SET', 'session', 'open', 'EX', '3600');
  const survive = () => undefined;
  process.on('SIGHUP', survive);
  onTestFinished(() => void process.off('SIGHUP', survive));

  let seconds = 0;
  const check = ByHand.run({ cache: redis(`redis://127.0.0.1:${server.port}`) }, async () => {
    server.command('DEL', 'session');
    process.emit('SIGHUP', 'SIGHUP');
    seconds = Number(server.command('TTL', 'session'));
  });
  await expect(check).rejects.toBeInstanceOf(DeadlinePassed);
  expect(seconds).toBeGreaterThan(0);
  expect(seconds).toBeLessThanOrEqual(3600);
});
