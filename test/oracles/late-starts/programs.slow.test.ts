/** A few programs that guard against false alarms. `programs.nightly.test.ts` has all of them. */

import { describe, expect, test } from 'vitest';
import { CYCLE, PHASES, timeOfPhase } from '../../../checker/async/tasks/moments.ts';
import { countOfPass } from '../../unit/async/counts.ts';
import { isOkInNode, stepsIn } from './plain-node.ts';
import { batchLogger, type Program, program, sleep } from './programs.ts';
import { Audit, READINGS } from './readings.ts';
import { checkProgram, specOfProgram } from './specs.ts';
import { SLOW_CALLS } from './timed-programs.ts';

const { overtakenAttempt } = SLOW_CALLS;

test.each<[string, Program, Record<string, number>]>([
  ['a late start', batchLogger, { slowCall: 0 }],
  ['a slow call', overtakenAttempt, {}],
])('a counterexample with %s happens in plain Node.js', async (_, broken, set) => {
  const { counterexample } = await checkProgram(broken, { isFixed: false, set });
  expect(await isOkInNode(broken, stepsIn(counterexample?.text))).toBe(false);
});

test.each<[keyof typeof READINGS, readonly number[]]>([
  ['lifetimeInMemory', [4, 82]],
  ['countedFromResponse', [10, 98]],
  ['checkedBeforeSleep', [31, 114]],
])('the correction of %s holds after %j', async (name, counts) => {
  const countWith = (isLive: boolean) =>
    countOfPass(specOfProgram(READINGS[name], { isFixed: true, isLive }));
  expect([await countWith(false), await countWith(true)]).toEqual(counts);
});

describe.each([false, true])('live: %s', (isLive) => {
  test('a counterexample names the largest longestCall that excludes it', async () => {
    const { counterexample } = await checkProgram(READINGS.lifetimeInMemory, {
      isFixed: false,
      isLive,
    });
    expect(counterexample?.longestCall).toBe(59_999);
  });

  test('a pause strikes a task that only sleeps', async () => {
    const cron = program({
      about: 'a reminder is sent in its minute',
      world: () => ({ audit: new Audit() }),
      tasks: {
        async ann({ audit }) {
          const due = Date.now() + 60_000;
          await sleep(60_000);
          await audit.write(Date.now() - due < 60_000 ? 'sent' : 'skipped');
        },
      },
      isOk: ({ audit }) => !audit.lines.includes('skipped'),
    });
    const verdictWith = async (pause: number) =>
      (await checkProgram(cron, { isFixed: false, isLive, set: { pause } })).verdict;
    expect([await verdictWith(0), await verdictWith(1)]).toEqual(['HOLDS', 'VIOLATED']);
  });
});

test.each([Date.UTC(2030, 0), 1_799_443_200_000, 1_799_999_999_999])(
  'the sample of dates after %i is complete',
  (origin) => {
    const dates = PHASES.map((phase) => new Date(origin + timeOfPhase(phase, 0, origin)));
    const countOf = (partOf: (date: Date) => number) => new Set(dates.map(partOf)).size;
    expect(countOf((date) => date.getUTCMinutes())).toBe(60);
    expect(countOf((date) => date.getUTCHours())).toBe(24);
    expect(countOf((date) => date.getUTCDay())).toBe(7);
    expect(dates.filter((date) => +date <= origin || +date > origin + CYCLE)).toEqual([]);
  },
);
