// What crashes and lost connections do to calls in flight. `late-calls.nightly.test.ts` has the longer searches.
import { describe, expect, test } from 'vitest';
import { FakeRedis } from '../../../checker/index.ts';
import { appendIfEmpty, type Code, RESTART, resultWith, type View } from './calls-in-flight.ts';
import { outcomesOf, type Task } from './fakes/outcomes.ts';

describe.each(['snapshotted', 'live'])('%s fakes', (form) => {
  const resultOf = resultWith(form);

  test('an idempotent call survives that', async () => {
    expect(await resultOf({ a: ({ log }) => log.appendOnce('x') }, RESTART)).toBe('holds');
  });

  test('a late call takes effect once, and a call that was never made does not', async () => {
    const a: Code = ({ log }) => log.append('x').then(() => log.append('y'));
    const isPrefix = ({ log }: View) => 'xy'.startsWith(log.records.join(''));
    expect(await resultOf({ a }, { crash: 1 }, isPrefix)).toBe('holds');
  });

  test("the lock of a session protects that session's writes, but no others", async () => {
    const locked = (store: 'log' | 'session') => {
      const code: Code = async (world) =>
        (await world.session.tryLock()) && appendIfEmpty(world[store]);
      return resultOf({ a: code, b: code }, { crash: 1 });
    };
    expect(await locked('session')).toBe('holds');
    expect(await locked('log')).toContain('sent before the crash');
  });

  test('a call in a session can take effect just before the crash', async () => {
    const a: Code = ({ session }) => session.append('x');
    expect(await resultOf({ a }, RESTART)).toMatch(/crashes.*restarts.*Violated: once/);
  });

  test('a lost call is not repeated', async () => {
    expect(await resultOf({ a: ({ log }) => log.append('x') }, { loss: 1 })).toBe('holds');
  });

  test('a transaction commits after the restart', async () => {
    const a: Code = async ({ log }) =>
      (await log.count()) === 0 &&
      log.transaction(async (writes) => writes.push(`${await log.count()}`));
    expect(await resultOf({ a }, RESTART)).toMatch(/restarts.*takes effect/);
  });
});

describe('FakeRedis', () => {
  const describe = ({ texts }: FakeRedis) => Object.values(texts).sort().join('');

  test('late commands keep the order of their connection', async () => {
    const task: Task<FakeRedis> = async (redis) => {
      await Promise.all([redis.set('a', 'a'), redis.get('a'), redis.set('b', 'b')]);
    };
    const outcomes = await outcomesOf(new FakeRedis(), [task], { set: { crash: 1 }, describe });
    expect(outcomes).toEqual(['- ab', 'down ', 'down a', 'down ab']);
  });

  test('the client repeats every command that has had no reply', async () => {
    const task: Task<FakeRedis> = (redis) => Promise.all([redis.incr('n'), redis.incr('n')]);
    const outcomes = await outcomesOf(new FakeRedis(), [task], { set: { loss: 1 } });
    expect(outcomes).toEqual(['ECONNRESET', '[1,2]', '[1,3]', '[2,3]', '[3,4]']);
  });
});
