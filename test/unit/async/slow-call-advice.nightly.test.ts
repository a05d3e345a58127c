/** The advice for a counterexample with a slow call. Following it must not hide a bug. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { matchers } from '../../../checker/commands/library/matchers.ts';
import { inEveryOrder, invariant, type Spec, spec } from '../../../checker/index.ts';
import { sleep, specOfTasks, type Task } from './programs.ts';

const reportOf = async (checked: Spec) =>
  (await matchers.toHold.call({ isNot: false }, checked)).message();

const timeout = () =>
  new Promise((_, reject) => setTimeout(() => reject(new Error('too slow')), 5000));

/** A worker holds a lease of 30 s during its job. Another could take over once that has expired. */
function worker(isLive: boolean, beat: number | undefined, isRecipe: boolean) {
  const world = () => ({
    queue: {
      until: 0,
      hasLapsed: false,
      async renew() {
        this.hasLapsed ||= this.until > 0 && this.until <= Date.now();
        this.until = Date.now() + 30_000;
      },
    },
    job: { run: async () => void (isRecipe && (await sleep(45_000))) },
  });
  const tasks = {
    async ann({ queue, job }: { queue: { renew(): unknown }; job: { run(): unknown } }) {
      await queue.renew();
      const heartbeat = beat && setInterval(() => void queue.renew(), beat);
      await job.run();
      await queue.renew();
      clearInterval(heartbeat);
    },
  };
  const model = isLive
    ? inEveryOrder({ name: 'lease', world, tasks })
    : inEveryOrder({ name: 'lease', world: world(), tasks });
  return spec(model, {
    about: 'a lease',
    faults: isRecipe ? { longestCall: 1000 } : {},
    properties: [invariant('the lease lasts', ({ queue }) => !queue.hasLapsed)],
  });
}

describe.each([false, true])('leases, with live fakes: %s', (isLive) => {
  test('the line for longestCall promises no pass', async () => {
    const report = await reportOf(worker(isLive, undefined, false));
    expect(report).toMatch(/needs a call of more than 29\.999 s\..* rules out only this execution/);
    expect(report).toContain('\nfaults: { longestCall: 29999 },');
  });

  test('beside an interval, the report has the recipe for a heartbeat', async () => {
    expect(await reportOf(worker(isLive, 20_000, false))).toMatch(
      /let the fake of the job sleep .*\nfaults: \{ longestCall: 1000 \},/,
    );
  });

  test('after the recipe, only a heartbeat with a margin holds', async () => {
    expect((await check(worker(isLive, 20_000, true))).verdict).toBe('HOLDS');
    expect((await check(worker(isLive, undefined, true))).verdict).toBe('VIOLATED');
    const report = await reportOf(worker(isLive, 29_500, true));
    expect(report).toContain('it needs a wider margin');
    expect(report).not.toMatch(/faults:|lateStart/);
  });
});

describe.each([false, true])('timeouts, with live fakes: %s', (isLive) => {
  const reportOn = (ann: Task) => reportOf(specOfTasks(isLive, { ann }, {}));

  test.each<[string, Task]>([
    [
      'after a cleanup',
      ({ store }) => Promise.race([store.add('a'), timeout()]).finally(() => store.add('b')),
    ],
    [
      'outside the callback of its timer',
      ({ store }) =>
        Promise.race([store.add('a'), sleep(5000).then(() => Promise.reject(Error('too slow')))]),
    ],
  ])('a timeout that is thrown %s gets the accept line, and no other', async (_, ann) => {
    const report = await reportOn(ann);
    expect(report).toContain("accept: { 'task-throws: too slow': 'the reason' },");
    expect(report).toMatch(/ann then fails by its own timeout.* left half done/);
    expect(report).not.toContain('faults:');
  });

  test('another error after a timeout and a sleep is not taken for one', async () => {
    const report = await reportOn(({ store }) =>
      Promise.race([store.add('a'), timeout()]).catch(async () => {
        await sleep(100);
        await store.add('b');
        throw new Error('duplicate key');
      }),
    );
    expect(report).toContain('duplicate key');
    expect(report).not.toContain('its own timeout');
  });

  test('after the accept line, half-done work is found, and no line hides it', async () => {
    const world = () => ({
      shop: {
        open: 0,
        async add(amount: number) {
          this.open += amount;
        },
      },
    });
    const tasks = {
      async pay({ shop }: { shop: { add(amount: number): Promise<void> } }) {
        await Promise.race([shop.add(1), timeout()]);
        await shop.add(-1);
      },
    };
    const model = isLive
      ? inEveryOrder({ name: 'half', world, tasks })
      : inEveryOrder({ name: 'half', world: world(), tasks });
    const report = await reportOf(
      spec(model, {
        about: 'a payment',
        accept: { 'task-throws: too slow': 'the caller retries' },
        properties: [invariant('settled', ({ pay, shop }) => pay.at !== 'failed' || !shop.open)],
      }),
    );
    expect(report).toMatch(/"settled" is violated.*the code expects such a call/s);
    expect(report).not.toContain('faults:');
  });

  test('a timer that has overflowed says so', async () => {
    const report = await reportOn(() => sleep(2 ** 31).then(() => Promise.reject(Error('early'))));
    expect(report).toContain('a 1 ms timer fires (its delay of 2147483648 ms overflowed,');
  });
});

test('a timeout is recognised as a cause, and after a driver has overwritten its stack', async () => {
  const ann: Task = ({ store }) =>
    Promise.race([store.add('a'), timeout()]).catch(async (cause) => {
      Error.captureStackTrace(cause);
      await store.add('b');
      throw new Error('the query has failed', { cause });
    });
  expect(await reportOf(specOfTasks(true, { ann }, {}))).toContain('its own timeout');
});
