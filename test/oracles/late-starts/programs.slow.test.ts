import { describe, expect, test } from 'vitest';
import { expectVerdict } from '../../e2e/verdicts/expect-verdict.ts';
import { isOkInNode, stepsIn } from './plain-node.ts';
import { idempotencyKey, PROGRAMS, type Program, TOGETHER } from './programs.ts';
import { checkProgram, type Options, specOfProgram } from './specs.ts';

const TOGETHER_AND_FAST = { lateStart: 0, slowCall: 0 };

/** With a slow call, two saves of the first can overlap, a reader of the second gives up, and the third serves a stale value. */
const NEED_FAST_CALLS = ['debouncedSave', 'recompute', 'ttlCache'];

const verdictOf = async (program: Program, options: Options) =>
  (await checkProgram(program, options)).verdict;

describe.each(Object.entries<Program>(PROGRAMS))('%s', (name, program) => {
  test.each(program.usesRedis ? [false] : [false, true])(
    'the bug needs time to pass, and the correction survives that (live: %s)',
    async (isLive) => {
      const set = TOGETHER_AND_FAST;
      expect(await verdictOf(program, { isFixed: false, isLive, set })).toBe('HOLDS');
      expect(await verdictOf(program, { isFixed: false, isLive })).toBe('VIOLATED');
      const faults = { slowCall: 0 };
      expect(await verdictOf(program, { isFixed: true, isLive, faults })).toBe('HOLDS');
    },
  );

  test.skipIf(NEED_FAST_CALLS.includes(name)).each(program.usesRedis ? [false] : [false, true])(
    'the correction also survives a slow call (live: %s)',
    { tags: ['full'] },
    async (isLive) => expect(await verdictOf(program, { isFixed: true, isLive })).toBe('HOLDS'),
  );

  test.skipIf(program.usesRedis || name === 'overlappingSaves')(
    'the counterexample happens in plain Node.js',
    async () => {
      const { counterexample } = await checkProgram(program, {
        isFixed: false,
        set: { slowCall: 0 },
      });
      const steps = stepsIn(counterexample?.text);
      expect(steps.filter(([, words]) => / pass(es)? before /.test(words))).not.toEqual([]);
      expect(await isOkInNode(program, steps)).toBe(false);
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
  expect(report).toMatch(/This needs a late start.* faults: \{ slowCall: 0, lateStart: 0 \},/);
  expect(await verdictOf(program, { isFixed: true, faults: TOGETHER_AND_FAST })).toBe('HOLDS');
});
