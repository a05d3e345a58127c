import { type ChildProcess, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { afterEach, describe, expect, test } from 'vitest';
import { PREFIX, QUEUE } from '../../../../checker/commands/queue/job.ts';
import { endServers, missingRedis, redisServer } from '../../../support/servers.ts';
import { begun, jobsIn, shortLockWorker, until, worker } from './workers.ts';

/** The ids of the processes in which a worker searches. */
const searchesOf = ({ pid }: ChildProcess): readonly string[] =>
  spawnSync('pgrep', ['-P', `${pid}`, '-f', 'child.mjs'], { encoding: 'utf8' }).stdout.match(
    /\d+/g,
  ) ?? [];

/** Starts a server, a worker with room for several searches, and one search that does not end. */
async function runningSearch(startWorker: typeof worker) {
  const redis = await redisServer();
  const one = await startWorker(redis.url, '--searches', '4');
  begun(['test/unit/commands/queue/long.ts', '--queue', redis.url]);
  await until(async () => searchesOf(one).length === 1);
  const lock = redis.command('KEYS', `${PREFIX}:${QUEUE}:*:lock`).trim();
  return { redis, one, lock, first: searchesOf(one)[0] };
}

describe.skipIf(missingRedis)('a worker', { timeout: 120_000 }, () => {
  afterEach(endServers);

  test('keeps its search during pauses of Redis, and obeys SIGTERM while Redis is down', async () => {
    const { redis, one, lock, first } = await runningSearch(worker);
    const lifetime = () => Number(redis.command('PTTL', lock));
    for (const _ of [1, 2, 3]) {
      const resume = redis.pause();
      await setTimeout(100);
      resume();
      // This leaves the lock as a pause of 11 seconds does, without the wait.
      redis.command('PEXPIRE', lock, `${lifetime() - 11_000}`);
      expect(lifetime()).toBeGreaterThan(0);
      await until(async () => lifetime() > 25_000);
    }
    expect([searchesOf(one), await jobsIn(redis.url)]).toEqual([
      [first],
      { waiting: 0, begun: [1] },
    ]);
    await redis.kill();
    one.kill('SIGTERM');
    expect(await once(one, 'close')).toEqual([130, null]);
  });

  test('ends a search whose lock has expired, and runs a single new one', async () => {
    const { redis, one, first } = await runningSearch(shortLockWorker);
    const resume = redis.pause();
    await setTimeout(3500);
    resume();
    await until(async () => searchesOf(one).some((pid) => pid !== first));
    await until(async () => searchesOf(one).length === 1);
    expect(searchesOf(one)).not.toContain(first);
    expect((await jobsIn(redis.url)).waiting).toBe(0);
  });
});
