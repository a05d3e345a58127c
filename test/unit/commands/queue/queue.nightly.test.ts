import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  endServers,
  missingRedis,
  type RedisServer,
  redisServer,
} from '../../../support/servers.ts';
import { counterUpTo } from '../cli/counter-up-to.ts';
import { folder, started } from '../cli/started.ts';
import { outcome, SPECS } from './outcome.ts';
import { begun, jobsIn, until, worker } from './workers.ts';

const DEADLY = 'test/unit/commands/queue/deadly.ts';

describe.skipIf(missingRedis)('a queue', { timeout: 120_000 }, () => {
  afterAll(endServers);

  let redis: RedisServer;
  beforeAll(async () => {
    redis = await redisServer();
  });

  test.each([
    ['a wrong password', () => redis.url.replace('p%40w', 'nosuch'), 'WRONGPASS'],
    ['no server', () => 'redis://127.0.0.1:1', 'ECONNREFUSED'],
  ])('%s: 2, in one line', async (_, url, said) => {
    const { code, out, err } = await started([SPECS, '--queue', url()]);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toContain(said);
    expect(err.trimEnd().split('\n')).toHaveLength(1);
  });

  test('Ctrl-C removes the searches of a command from the queue: 130', async () => {
    const command = begun([SPECS, '--all', '--queue', redis.url]);
    await until(async () => (await jobsIn(redis.url)).waiting > 1);
    command.kill('SIGINT');
    expect(await once(command, 'close')).toEqual([130, null]);
    expect(await jobsIn(redis.url)).toEqual({ waiting: 0, begun: [] });
    // Of the events, which have all answers in them, Redis keeps only the last.
    expect(redis.command('HGET', '{holds}:holds:meta', 'opts.maxLenEvents')).toContain('500');
  });

  test('an interrupted worker returns its search to the queue at once', async () => {
    const one = await worker(redis.url);
    const command = begun(['test/unit/commands/queue/slow.ts', '--queue', redis.url]);
    await until(async () => (await jobsIn(redis.url)).begun.length === 1);
    one.kill('SIGTERM');
    await once(one, 'close');
    expect(await jobsIn(redis.url)).toEqual({ waiting: 1, begun: [] });
    command.kill('SIGINT');
    await once(command, 'close');
  });

  test('a search that has killed three workers is abandoned: 3', async () => {
    await Promise.all([worker(redis.url), worker(redis.url)]);
    const { code, out } = await started([DEADLY, '--queue', redis.url]);
    expect(code).toBe(3);
    expect(out).toContain('INCONCLUSIVE  deadly');
    expect(out).toContain('Every queue worker that took this search died');
  });

  test('two workers give the report on mutants of one machine', async () => {
    await Promise.all([worker(redis.url), worker(redis.url)]);
    expect(await outcome(['--mutate', '--queue', redis.url], 'queued')).toEqual(
      await outcome(['--mutate'], 'alone'),
    );
  });

  test('larger searches run on a queue, too', async () => {
    await worker(redis.url);
    const { code, out } = await outcome(['--for', '60s', '--queue', redis.url], 'larger');
    // One variant fails only in the deep scope.
    expect(out).toMatch(/UNTESTED {2}tickets.*1 planted bug was not caught/);
    expect(code).toBe(1);
    expect(out).toMatch(/Beyond the scopes: \d+ larger searches in, \d+ complete, no violation/);
    expect(out).toMatch(/two buyers +2 → 3/);
  });
});

describe.skipIf(missingRedis)('the inputs of a worker', { timeout: 120_000 }, () => {
  afterAll(endServers);

  let redis: RedisServer;
  beforeAll(async () => {
    redis = await redisServer();
    await worker(redis.url);
  }, 60_000);

  test.each([
    ['Number(process.env.LIMIT ?? 9)', 'limit', 'the environment variable LIMIT'],
    ['process.cwd().endsWith("here") ? 2 : 9', 'limit', 'the value of limit in'],
    ['0', '(process.cwd().endsWith("here") ? 2 : 9)', 'the behaviour of counter'],
  ])('a worker with other inputs is rejected: %s, %s', async (loaded, used, input) => {
    const args = [counterUpTo(loaded, used), '--set', 'size=4', '--queue', redis.url];
    const cwd = join(folder, 'here');
    mkdirSync(cwd, { recursive: true });
    const { code, err } = await started(args, 'check', { LIMIT: '2' }, cwd);
    expect(err).toMatch(new RegExp(`--queue cannot be used: ${input}.* is different on a worker`));
    expect(code).toBe(2);
  });

  test('a worker reads a file again for each command', async () => {
    const file = join(folder, 'limit');
    const program = counterUpTo(`Number(await readFile(${JSON.stringify(file)}, 'utf8'))`);
    const codes = [];
    for (const limit of ['9', '1']) {
      writeFileSync(file, limit);
      codes.push((await started([program, '--queue', redis.url], 'check', {}, folder)).code);
    }
    expect(codes).toEqual([0, 1]);
  });
});
