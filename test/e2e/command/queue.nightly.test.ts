import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { PREFIX } from '../../../checker/commands/queue/job.ts';
import {
  endServers,
  freePort,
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

describe.skipIf(missingRedis)('a Redis server', { timeout: 300_000 }, () => {
  afterAll(endServers);

  test('may be one of a cluster: each leads to the one with the queue', async () => {
    const servers: RedisServer[] = [];
    for (const _ of 'abc') {
      const more = { 'cluster-enabled': 'yes', 'cluster-port': await freePort() };
      servers.push(await redisServer(more));
    }
    const places = servers.map(({ port }) => `127.0.0.1:${port}`);
    execFileSync('redis-cli', ['--cluster', 'create', ...places, '--cluster-yes']);
    const isUp = ({ command }: RedisServer) => command('CLUSTER', 'INFO').includes('state:ok');
    await until(async () => servers.every(isUp));
    const [one, another] = servers.map(({ url }) => url);
    const running = await worker(one!);
    const { code, out } = await started(['test/unit/commands/queue/slow.ts', '--queue', another!]);
    expect(code).toBe(0);
    expect(out).toContain('HOLDS');

    // The queue moves to the first server that did not have it. The worker ends, so that a new one follows.
    const slot = servers[0]!.command('CLUSTER', 'KEYSLOT', PREFIX).trim();
    const isOwner = ({ command }: RedisServer) => !command('GET', PREFIX).startsWith('MOVED');
    const owner = servers.find(isOwner)!;
    const next = servers.find((server) => server !== owner)!;
    const id = next.command('CLUSTER', 'MYID').trim();
    owner.command('FLUSHALL');
    for (const { command } of [next, owner]) command('CLUSTER', 'SETSLOT', slot, 'NODE', id);
    expect(await once(running, 'close')).toEqual([2, null]);
  });

  test('may refuse later: the command ends with one line, and workers go on afterwards', async () => {
    const redis = await redisServer();
    const one = await worker(redis.url);
    let output = '';
    one.stderr?.on('data', (text) => {
      output += text;
    });
    const command = started(['test/unit/commands/queue/slow.ts', '--queue', redis.url]);
    await until(async () => (await jobsIn(redis.url)).begun.length === 1);
    redis.command('CONFIG', 'SET', 'min-replicas-to-write', '1');
    const { code, err } = await command;
    expect([code, err.split('\n').length]).toEqual([2, 2]);
    await until(async () => output.includes('NOREPLICAS'));
    redis.command('CONFIG', 'SET', 'min-replicas-to-write', '0');
    expect((await started(['test/unit/commands/queue/slow.ts', '--queue', redis.url])).code).toBe(
      0,
    );
    expect(output.trimEnd().split('\n').length).toBeLessThan(5);
  });
});
