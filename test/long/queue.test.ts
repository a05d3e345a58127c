/** @module-tag nightly */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Ended, started } from '../commands/cli/started.ts';
import { jobsIn, until, worker } from '../commands/queue/workers.ts';
import { endServers, killed, missingRedis, type RedisServer, redisServer } from '../servers.ts';

/** The output of a command without times. */
const found = ({ code, out }: Ended) => ({
  code,
  out: out.replaceAll(/"(seconds|bytesPerState)": .*/g, ''),
});

describe.skipIf(missingRedis)('a queue', { timeout: 300_000 }, () => {
  afterAll(endServers);

  let redis: RedisServer;
  beforeAll(async () => {
    redis = await redisServer();
  });

  /** Whether this number of workers has begun the search. */
  const isBegun = (times: number) => async () =>
    (await jobsIn(redis.url)).begun.some((begun) => begun === times);

  test('killing two workers and restarting the server do not change the result', async () => {
    const args = ['test/commands/queue/slow.ts', '--format', 'json'];
    const queued = started([...args, '--queue', redis.url]);
    for (const times of [1, 2]) {
      const one = await worker(redis.url);
      await until(isBegun(times));
      await killed(one);
    }
    await worker(redis.url);
    await until(isBegun(3));
    await redis.restart();
    expect(found(await queued)).toEqual(found(await started(args)));
  });
});
