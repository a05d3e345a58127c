/** The waits beside heartbeats. Short ones find bugs sooner, and must neither lose a bug nor invent one. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { progressNotes } from '../../../../checker/output/report/levels.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { counts, expectFound, NONE, PARTITION, silenceSpec, ticking } from './heartbeats.ts';
import { outcomesOf, specOf } from './support.ts';

describe('short waits', () => {
  test('follow a full set-up, and are repeated with full ones', async () => {
    const seconds = await outcomesOf(ticking(), () => Math.round(counts.ticks / 10), NONE);
    expect(seconds).toEqual(['26', '50']);
  });

  test('are named by a search that ends after them', async () => {
    const result = await check(
      specOf(ticking(), () => true),
      { limits: { states: 4 } },
    );
    expect(progressNotes(result, {})).toEqual([
      'Every execution within the bounds that has no deviation was run, but only with short waits beside fast heartbeats.',
    ]);
  });

  test('do not decide a pass, and a saved schedule has full ones unless it says so', async () => {
    const checked = specOf(ticking(), () => counts.ticks < 400);
    const { counterexample } = await check(checked, { set: NONE });
    expect(counterexample?.trace.schedule).toContain('wait:full');
    const replay = await check(checked, { set: NONE, schedule: ['writes:apart'] });
    expect(replay.counterexample?.text).toBe(counterexample?.text);
  });

  test.each([
    [0, 'HOLDS'],
    [1, 'VIOLATED'],
  ])('precede a request only if it may be early: preemptions=%i', async (preemptions, verdict) => {
    let [electedAt, isRefused] = [0, false];
    const elect = () => {
      electedAt = counts.ticks + 90;
    };
    const write = () => {
      isRefused = counts.ticks < electedAt;
    };
    const tasks = ticking({ elect, write });
    const checked = spec(inEveryOrder({ name: 'election', network: true, tasks }), {
      about: 'an election that counts heartbeats',
      properties: [invariant('it is served', () => !isRefused)],
    });
    expect((await check(checked, { set: { preemptions } })).verdict).toBe(verdict);
  });
});

test.each([
  ['9 s of a partition inside a request', 'gap', 9000, { sweep: 100 }, PARTITION, 'wait:quick'],
  [
    'a timer of a minute in such a partition',
    'gap',
    60_000,
    { lease: 60_000 },
    PARTITION,
    'wait:quick',
  ],
  ['30 s of such a partition', 'gap', 30_000, {}, PARTITION, 'wait:full'],
] as const)('a bug that needs %s is found, and replays', (_, span, time, timers, set, wait) =>
  expectFound(silenceSpec(span, time, timers), set, wait),
);

describe('a violation in the first execution', () => {
  test('gets its ten minutes once, and is printed when they begin', async () => {
    const { err, out } = await run(['check', 'nodes'], [specOf(ticking(), () => false)]);
    expect(err).toContain('"it is right" may be violated. The nodes get ten minutes to recover.');
    expect(out).toContain('It still fails 10.5 min after');
    expect(counts.allTicks).toBeLessThan(2 * 6000);
  });

  test('is evaluated only until it fails, if it is an invariant', async () => {
    let failures = 0;
    const model = inEveryOrder({ name: 'nodes', network: true, tasks: ticking() });
    const properties = [atEnd('it ends', () => true), invariant('it is right', () => !++failures)];
    const { states } = await check(spec(model, { about: 'a lasting violation', properties }));
    expect([states, counts.executions]).toEqual([1, 4]);
    expect(failures).toBeLessThan(20);
  });
});
