import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  endServers,
  missingRedis,
  type RedisServer,
  redisServer,
} from '../../../support/servers.ts';
import { counterUpTo } from '../cli/counter-up-to.ts';
import { folder, started } from '../cli/started.ts';
import { outcome } from './outcome.ts';
import { worker } from './workers.ts';

if (missingRedis !== undefined) console.warn(`The queue is not tested: ${missingRedis}`);

describe.skipIf(missingRedis)('a queue', { timeout: 120_000 }, () => {
  afterAll(endServers);

  let redis: RedisServer;
  beforeAll(async () => {
    redis = await redisServer();
    await worker(redis.url);
  });

  test('a worker gives the report and the files of one machine', async () => {
    const args = ['--all', '--update'];
    expect(await outcome([...args, '--queue', redis.url], 'queued')).toEqual(
      await outcome(args, 'alone'),
    );
  });

  test('a worker with another value of an environment variable is rejected', async () => {
    const args = [
      counterUpTo('0', 'Number(process.env.LIMIT ?? 9)'),
      '--set',
      'size=4',
      '--queue',
      redis.url,
    ];
    const { code, err } = await started(args, 'check', { LIMIT: '2' }, folder);
    expect(err).toMatch(
      /--queue cannot be used: the environment variable LIMIT.* is different on a worker/,
    );
    expect(code).toBe(2);
  });
});
