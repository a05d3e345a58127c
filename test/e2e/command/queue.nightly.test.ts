import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  endServers,
  killed,
  missingRedis,
  type RedisServer,
  redisServer,
} from '../../support/servers.ts';
import { type Ended, started } from '../../unit/commands/cli/started.ts';
import { jobsIn, shortLockWorker, until, worker } from '../../unit/commands/queue/workers.ts';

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
    const args = ['test/unit/commands/queue/slow.ts', '--format', 'json'];
    const queued = started([...args, '--queue', redis.url]);
    for (const times of [1, 2]) {
      const one = await shortLockWorker(redis.url);
      await until(isBegun(times));
      await killed(one);
    }
    await worker(redis.url);
    await until(isBegun(3));
    await redis.restart();
    expect(found(await queued)).toEqual(found(await started(args)));
  });
});
