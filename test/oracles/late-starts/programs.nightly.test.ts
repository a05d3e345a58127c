/** Each bug needs the time that its program names, and happens in plain Node.js. Each correction holds. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { matchers } from '../../../checker/commands/library/matchers.ts';
import { expectVerdict, withPrintedAccept } from '../../e2e/verdicts/expect-verdict.ts';
import { isOkInNode, stepsIn } from './plain-node.ts';
import { idempotencyKey, PROGRAMS, type Program, TOGETHER } from './programs.ts';
import { DATES, LEASE, READINGS } from './readings.ts';
import { checkProgram, type Options, specOfProgram } from './specs.ts';
import {
  batchLoader,
  CORRECT,
  jitter,
  LATE_STARTS,
  outbox,
  payment,
  SLOW_CALLS,
  sampled,
  timestampedSignUp,
} from './timed-programs.ts';

const TOGETHER_AND_FAST = { lateStart: 0, slowCall: 0 };

/** `FakeRedis` is always snapshotted. */
const executorsOf = ({ usesRedis }: Program) => (usesRedis ? [false] : [false, true]);

const verdictOf = async (program: Program, options: Options) =>
  (await checkProgram(program, options)).verdict;

/** With a slow call, two saves of the first can overlap, and a reader of the second gives up. */
const NEED_FAST_CALLS = ['debouncedSave', 'recompute'];

/** The settings that exclude each bug. In two programs, a slow call of a request that has begun on time also lets a lifetime end. */
const WITHOUT_BUG = [
  ...Object.entries<Program>(PROGRAMS).map((entry) => [...entry, TOGETHER_AND_FAST] as const),
  ...Object.entries<Program>(LATE_STARTS).map(
    ([name, program]) =>
      [
        name,
        program,
        ['unrenewedLease', 'slidingSession'].includes(name) ? TOGETHER_AND_FAST : { lateStart: 0 },
      ] as const,
  ),
  ...Object.entries<Program>(SLOW_CALLS).map((entry) => [...entry, { slowCall: 0 }] as const),
];

describe.each(WITHOUT_BUG)('%s', (name, program, set) => {
  test(`the bug needs more than ${JSON.stringify(set)}`, async () => {
    expect(await verdictOf(program, { isFixed: false, set })).toBe('HOLDS');
  });

  test.each(executorsOf(program))(
    'only the broken program is violated (live: %s)',
    async (isLive) => {
      const faults = NEED_FAST_CALLS.includes(name) ? { slowCall: 0 } : {};
      expect(await verdictOf(program, { isFixed: false, isLive })).toBe('VIOLATED');
      expect(await verdictOf(program, { isFixed: true, isLive, faults })).toBe('HOLDS');
    },
  );

  // test/e2e/reexecution/ runs the programs with Redis.
  test.skipIf(program.usesRedis || name === 'overlappingSaves')(
    'the counterexample happens in plain Node.js',
    async () => {
      const lateOnly = name in PROGRAMS ? { slowCall: 0 } : {};
      const { counterexample } = await checkProgram(program, { isFixed: false, set: lateOnly });
      expect(await isOkInNode(program, stepsIn(counterexample?.text))).toBe(false);
    },
  );
});

test('a late start stalls no call, so overlapping saves also need a slow one', async () => {
  const set = { slowCall: 0 };
  expect(await verdictOf(PROGRAMS.overlappingSaves, { isFixed: false, set })).toBe('HOLDS');
});

test('a key that lives for a day expires before a late start', async () => {
  const once: typeof idempotencyKey = {
    ...idempotencyKey,
    isOk: ({ api }) => api.calls.length <= 1,
  };
  expect(await verdictOf(once, { isFixed: true })).toBe('VIOLATED');
});

test.each(TOGETHER)('$about, but only if the requests arrive together', async (program) => {
  const report = await expectVerdict(
    specOfProgram(
      { ...program, longestCall: undefined },
      { isFixed: true, faults: { slowCall: 0 } },
    ),
    'VIOLATED',
  );
  expect(report).toMatch(
    /This execution needs a late start.* faults: \{ slowCall: 0, lateStart: 0 \},/,
  );
  expect(await verdictOf(program, { isFixed: true, faults: TOGETHER_AND_FAST })).toBe('HOLDS');
});

describe.each(Object.entries<Program>({ ...CORRECT, ...READINGS }))('%s', (_, program) => {
  test.each(executorsOf(program))('the correct program holds (live: %s)', async (isLive) => {
    expect(await verdictOf(program, { isFixed: true, isLive })).toBe('HOLDS');
  });
});

test.each([
  [false, 'HOLDS', []],
  [true, 'UNTESTED', ['task-cut-off']],
])('an endless interval ends with a verdict (live: %s)', async (isLive, expected, codes) => {
  const { verdict, diagnostics } = await checkProgram(outbox(), { isFixed: true, isLive });
  const doubts = diagnostics.filter(({ code }) => code.startsWith('task-'));
  expect([verdict, doubts.map(({ code }) => code)]).toEqual([expected, codes]);
  expect((await checkProgram(outbox(), { isFixed: false, isLive })).verdict).toBe('VIOLATED');
});

describe.each([false, true])('live: %s', (isLive) => {
  test.each(
    Object.entries<Program>({
      batchLoader,
      jitter,
      timestampedSignUp,
      belowOnePercent: sampled(() => Math.random() < 0.01),
      almostOne: sampled(() => Math.random() > 0.9999),
    }),
  )('only the broken %s is violated', async (_, program) => {
    expect(await verdictOf(program, { isFixed: false, isLive })).toBe('VIOLATED');
    expect(await verdictOf(program, { isFixed: true, isLive })).toBe('HOLDS');
  });
});

describe.each([false, true])('the reports (live: %s)', (isLive) => {
  test.each<[keyof typeof READINGS, number]>([
    ['expiryInToken', 299_999],
    ['lifetimeInMemory', 59_999],
    ['midnight', 0],
    ['leaseOfFake', LEASE - 1],
    ['leaseOfTasks', LEASE - 1],
    ['countedFromResponse', 0],
    ['forgottenKey', 58_999],
    ['betweenHiddenLifetimes', 58_999],
    ['betweenEndsThatAgree', 300_000],
    ['betweenStoredExpiries', 60_000],
    ['checkedBeforeSleep', LEASE - 101],
  ])(
    'the report of %s prints the largest longestCall that excludes it',
    async (name, longestCall) => {
      const subject = specOfProgram(READINGS[name], { isFixed: false, isLive });
      const { message } = await matchers.toHold.call({ isNot: false }, subject);
      const line = longestCall > 0 ? `longestCall: ${longestCall}` : 'slowCall: 0';
      expect(message()).toContain(`\nfaults: { ${line} },`);
      expect((await check(subject, { set: { longestCall } })).verdict).toBe('HOLDS');
      expect((await check(subject, { set: { longestCall: longestCall + 1 } })).verdict).toBe(
        'VIOLATED',
      );
    },
  );

  test.each([
    ['sunday', /, on Sun, .* UTC/],
    ['minute17', /, on .* \d\d:17 UTC/],
  ] as const)('the trace of %s names the date', async (name, line) => {
    const { counterexample } = await checkProgram(DATES[name], { isFixed: false, isLive });
    expect(counterexample?.text).toMatch(line);
  });

  test('a timeout that escapes by design holds after either line that its report prints', async () => {
    const escaping = payment(() => undefined);
    const options = { isFixed: true, isLive };
    const subject = specOfProgram(escaping, options);
    await expectVerdict(
      withPrintedAccept(subject, await expectVerdict(subject, 'VIOLATED')),
      'HOLDS',
    );
    await expectVerdict(specOfProgram(escaping, { ...options, faults: { slowCall: 0 } }), 'HOLDS');
  });

  test('longestCall limits one call whatever the budget, but no pause', async () => {
    const verdictWith = async (set: Record<string, number>) =>
      (
        await checkProgram(READINGS.lifetimeInMemory, {
          isFixed: false,
          isLive,
          set,
          faults: { longestCall: 40_000 },
        })
      ).verdict;
    expect(await verdictWith({ slowCall: 3 })).toBe('HOLDS');
    expect(await verdictWith({ pause: 1 })).toBe('VIOLATED');
  });
});
