import { describe, expect, test } from 'vitest';
import { isOkInNode } from './plain-node.ts';
import { batchLogger, idempotencyKey, PROGRAMS, type Program, TOGETHER } from './programs.ts';
import { checkProgram, type Options } from './specs.ts';

const LATE = { lateStart: 1 };

const verdictOf = async (program: Program, options: Options) =>
  (await checkProgram(program, options)).verdict;

async function isWarned(program: Program, options: Options): Promise<boolean> {
  const { diagnostics } = await checkProgram(program, options);
  return diagnostics.some(({ subject }) => subject === 'late starts');
}

/** Their lifetimes are only in memory. */
const UNWARNED = ['ttlCache', 'tokenRefresh', 'windowLimiter'];

describe.each(Object.entries<Program>(PROGRAMS))('%s', (name, program) => {
  const set = name === 'overlappingSaves' ? { ...LATE, pause: 1 } : LATE;

  test('the bug needs a late start, and the correction survives one', async () => {
    expect(await verdictOf(program, { isFixed: false })).toBe('HOLDS');
    expect(await verdictOf(program, { isFixed: false, set })).toBe('VIOLATED');
    expect(await verdictOf(program, { isFixed: true, set })).toBe('HOLDS');
  });

  test('only a pass in which no time passes warns of a timer or an expiry', async () => {
    expect(await isWarned(program, { isFixed: false })).toBe(!UNWARNED.includes(name));
    expect(await isWarned(program, { isFixed: true, set: LATE })).toBe(false);
  });

  test.skipIf(program.usesRedis)('live fakes give the same verdicts', async () => {
    const isLive = true;
    expect(await verdictOf(program, { isFixed: false, isLive })).toBe('HOLDS');
    expect(await verdictOf(program, { isFixed: false, isLive, set })).toBe('VIOLATED');
    expect(await verdictOf(program, { isFixed: true, isLive, set })).toBe('HOLDS');
  });

  test.skipIf(program.usesRedis || set !== LATE)(
    'the counterexample happens in plain Node.js',
    async () => {
      const { counterexample } = await checkProgram(program, { isFixed: false, set });
      const lines = counterexample?.text.matchAll(/^ +\d+ {2}(\w*) +(.*)$/gm) ?? [];
      const steps = Array.from(lines, ([, owner = '', words = '']) => [owner, words] as const);
      expect(steps.filter(([, words]) => words.includes(' pass before '))).not.toEqual([]);
      expect(await isOkInNode(program, steps)).toBe(false);
    },
  );
});

test('a late start stalls no call, so overlapping saves also need a pause', async () => {
  expect(await verdictOf(PROGRAMS.overlappingSaves, { isFixed: false, set: LATE })).toBe('HOLDS');
});

test('a key that lives for a day causes no warning, but expires before a late start', async () => {
  const once: typeof idempotencyKey = {
    ...idempotencyKey,
    isOk: ({ api }) => api.calls.length <= 1,
  };
  expect(await isWarned(once, { isFixed: true })).toBe(false);
  expect(await verdictOf(once, { isFixed: true, set: LATE })).toBe('VIOLATED');
});

test.each([false, true])('a pause removes the warning too (live: %s)', async (isLive) => {
  expect(await isWarned(batchLogger, { isFixed: true, isLive })).toBe(true);
  expect(await isWarned(batchLogger, { isFixed: true, isLive, set: { pause: 1 } })).toBe(false);
});

test.each(TOGETHER)('$about, but only if the requests arrive together', async (program) => {
  expect(await verdictOf(program, { isFixed: true })).toBe('HOLDS');
  expect(await verdictOf(program, { isFixed: true, set: LATE })).toBe('VIOLATED');
});
