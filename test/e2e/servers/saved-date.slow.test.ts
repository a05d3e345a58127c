/** A schedule beside a real server is replayed from its place in the calendar. */

import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { redis } from '../../../checker/index.ts';
import { endServers, missingRedis, redisServer } from '../../support/servers.ts';
import { DAY, dateOf, HOUR, serving } from './dated-specs.ts';

describe.skipIf(missingRedis)('with Redis', () => {
  const saved = Date.now() - 100 * DAY - 5 * HOUR;
  const STEPS = ['ann', 'ann'];
  let server: ReturnType<typeof redis>;
  let client: Redis;

  beforeAll(async () => {
    const url = (await redisServer({ appendonly: 'no', save: '' })).markForTests();
    server = redis(url);
    client = new Redis(url);
    await client.set('session', 'open', 'EX', 3600);
  });
  afterAll(() => {
    client.disconnect();
    return endServers();
  });

  const verdictOf = async (ann: () => Promise<boolean>, schedule = [...STEPS, dateOf(saved)]) =>
    (await check(serving(server, ann), { schedule })).verdict;

  test.each([
    ['a second of the day', /\d\d:\d\d:\d\d/],
    ['a weekday', /^\w+/],
    ['a day of the year', /\d\d \w+/],
  ])('the code and the server both return to %s', async (_, part) => {
    const placeOf = (time: number) => part.exec(new Date(time).toUTCString())?.[0];
    const ann = async () => {
      const [seconds] = await client.time();
      return [Date.now(), 1000 * Number(seconds)].some((time) => placeOf(time) !== placeOf(saved));
    };
    const schedule = [...STEPS, dateOf(saved)];
    const { counterexample } = await check(serving(server, ann), { schedule });
    expect(counterexample?.trace).toMatchObject({
      format: 'holds-trace/4',
      schedule: [...STEPS, expect.stringMatching(/^date:/)],
    });
  });

  test('a bug that needs fresh data is still found', async () => {
    expect(await verdictOf(async () => (await client.get('session')) === null)).toBe('VIOLATED');
  });

  test('data that would have expired by that date raises no false alarm', async () => {
    expect(await verdictOf(async () => (await client.get('session')) !== null)).toBe('HOLDS');
  });

  test('a malformed date is rejected', async () => {
    await expect(verdictOf(async () => true, ['ann', 'date:tomorrow'])).rejects.toThrow(
      'belongs to none of the tasks',
    );
  });
});
