/** The default settings find the timing bugs of everyday programs, and their counterexamples happen in plain Node.js. */

import { describe, expect, test } from 'vitest';
import { expectVerdict, withPrintedAccept } from '../../e2e/verdicts/expect-verdict.ts';
import { isOkInNode, stepsIn } from './plain-node.ts';
import type { Program } from './programs.ts';
import { checkProgram, specOfProgram } from './specs.ts';
import {
  batchLoader,
  CORRECT,
  jitter,
  LATE_STARTS,
  payment,
  SLOW_CALLS,
  sampled,
  timestampedSignUp,
} from './timed-programs.ts';

/** With live fakes, a poller takes minutes, because each of its calls may be slow. */
const LONG_SEARCH = { tags: ['full'] };

const BROKEN = [
  ...Object.entries<Program>(LATE_STARTS).map((entry) => [...entry, 'lateStart'] as const),
  ...Object.entries<Program>(SLOW_CALLS).map((entry) => [...entry, 'slowCall'] as const),
];

/** `FakeRedis` is always snapshotted. */
const executorsOf = ({ usesRedis }: Program) => (usesRedis ? [false] : [false, true]);

const verdictsOf = (program: Program, isLive: boolean) =>
  Promise.all(
    [false, true].map(
      async (isFixed) => (await checkProgram(program, { isFixed, isLive })).verdict,
    ),
  );

describe.each(BROKEN)('%s', (_, program, budget) => {
  test(`the bug needs ${budget}, and the correction holds`, async () => {
    expect(await verdictsOf(program, false)).toEqual(['VIOLATED', 'HOLDS']);
    // A slow call of a request that has begun on time also lets those lifetimes end.
    const others = [LATE_STARTS.unrenewedLease, LATE_STARTS.slidingSession].some(
      (one) => one === program,
    )
      ? { slowCall: 0 }
      : {};
    const set = { ...others, [budget]: 0 };
    const without = await checkProgram(program, { isFixed: false, set });
    expect(without.verdict).toBe('HOLDS');
  });

  test.skipIf(program.usesRedis)('live fakes give the same verdicts', LONG_SEARCH, async () => {
    expect(await verdictsOf(program, true)).toEqual(['VIOLATED', 'HOLDS']);
  });

  // test/e2e/reexecution/late-starts.nightly.test.ts runs the others.
  test.skipIf(program.usesRedis)('the counterexample happens in plain Node.js', async () => {
    const { counterexample } = await checkProgram(program, { isFixed: false });
    expect(await isOkInNode(program, stepsIn(counterexample?.text))).toBe(false);
  });
});

test.each(
  Object.entries(CORRECT).flatMap(([name, program]) =>
    executorsOf(program).map((isLive) => [name, isLive, program] as const),
  ),
)('%s holds without an edit (live: %s)', { tags: ['full'] }, async (_, isLive, program) => {
  expect((await checkProgram(program, { isFixed: true, isLive })).verdict).toBe('HOLDS');
});

describe.each([false, true])('live: %s', (isLive) => {
  test.each(Object.entries<Program>({ batchLoader, jitter, timestampedSignUp }))(
    'only the broken %s is violated',
    async (_, program) => expect(await verdictsOf(program, isLive)).toEqual(['VIOLATED', 'HOLDS']),
  );

  test.each([
    ['below 0.01', () => Math.random() < 0.01],
    ['above 0.9999', () => Math.random() > 0.9999],
  ])('a branch on a random number %s is taken', async (_, isRare) => {
    expect(await verdictsOf(sampled(isRare), isLive)).toEqual(['VIOLATED', 'HOLDS']);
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

  test('a spec that assumes fast calls holds after the line that its report prints', async () => {
    const paid = payment(() => 'unknown');
    const hopeful: typeof paid = { ...paid, isOk: ({ order }) => order.value !== 'unknown' };
    const options = { isFixed: true, isLive };
    const report = await expectVerdict(specOfProgram(hopeful, options), 'VIOLATED');
    expect(report).toMatch(/This needs a slow call.* faults: \{ longestCall: 4999 \},/);
    expect(report).not.toContain('lateStart: 0');
    await expectVerdict(
      specOfProgram(hopeful, { ...options, faults: { longestCall: 4999 } }),
      'HOLDS',
    );
  });
});
