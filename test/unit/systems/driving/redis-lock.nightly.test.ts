import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runsToDrive } from '../../../../checker/commands/library/vitest.ts';
import { redisLock } from '../../../../models/redis-lock.ts';
import { redisLockSpec } from '../../../../specs/redis-lock.ts';
import {
  endServers,
  missingRedis,
  type RedisServer,
  redisServer,
} from '../../../support/servers.ts';

const KEY = 'lock';
const DELETE_ANY = "redis.call('del', KEYS[1])";
const DELETE_OWN = `if redis.call('get', KEYS[1]) == ARGV[1] then ${DELETE_ANY} end`;

// Nothing can make the clock of a server jump.
const runs = missingRedis ? [] : await runsToDrive(redisLock, redisLockSpec, { set: { jump: 0 } });

describe.skipIf(missingRedis)('a lock in a real Redis', () => {
  afterAll(endServers);

  let server: RedisServer;
  let redis: Redis;
  let isRunning = true;
  beforeAll(async () => {
    server = await redisServer({ appendfsync: 'always' });
    redis = new Redis({ port: server.port, retryStrategy: () => 10 });
    // The client reports each attempt to connect while the server is down.
    redis.on('error', () => {});
  });
  afterAll(() => redis.disconnect());

  const kill = async () => {
    isRunning = false;
    await server.kill();
  };
  const start = async () => {
    await server.start();
    isRunning = true;
  };

  /** Connects an empty Redis to the model. @param script deletes the lock */
  async function driverOf(script: string): Promise<Parameters<(typeof runs)[number]['drive']>[0]> {
    const answers: string[] = [];
    if (!isRunning) await start();
    await redis.flushall();
    return {
      roles: {
        redis: {
          on: {
            async set({ id }) {
              const answer = await redis.set(KEY, id, 'PX', 30_000, 'NX');
              answers.push(answer === 'OK' ? 'ok' : 'nil');
            },
            delete: ({ id }) => redis.eval(script, 1, KEY, id),
          },
          timers: { expiry: () => redis.pexpire(KEY, 0) },
          crash: kill,
          restart: start,
        },
      },
      async compare(state, sent, { isUp }) {
        expect(answers.splice(0)).toEqual(sent.map(({ message }) => message.kind));
        for (const [id, { value }] of state.redis)
          if (isUp(id)) expect(await redis.get(KEY)).toBe(value);
      },
    };
  }
  const drive = async (run: (typeof runs)[number], script: string) =>
    run.drive(await driverOf(script));

  test.each(runs)('$name', (run) => drive(run, DELETE_OWN));

  test('whose script deletes any lock', async () => {
    const drives = async () => {
      for (const run of runs) await drive(run, DELETE_ANY);
    };
    await expect(drives()).rejects.toThrow("expected null to be 'client-1/2'");
  });

  test('a counterexample distinguishes a lock with its bug from one without', async () => {
    const file = 'counterexamples/redis-lock/deletes-without-comparing.json';
    const [run] = await runsToDrive(redisLock, redisLockSpec, { file });
    expect(await run!.follow(await driverOf(DELETE_ANY))).toBe(undefined);
    expect(await run!.follow(await driverOf(DELETE_OWN))).toBe(8);
  });
});
