// Refinements and assertions on a step that a bound prunes.

import assert from 'node:assert';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  atMost,
  atMostOverall,
  behaviour,
  each,
  eachStep,
  invariant,
  refines,
  type Spec,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { checkCommand, run } from '../../../unit/commands/cli/fake-io.ts';
import { expectVerdict } from '../expect-verdict.ts';
import { assertingSpec } from './assert-beyond-a-bound.ts';
import { stacksSpec } from './refinement-beyond-a-bound.ts';
import { bufferSpec } from './type-invariant-repeats-the-bound.ts';

const SEARCHES = ['--strategy=bfs', '--strategy=dfs', '--strategy=guided', '--engine=reference'];

/** Requires every search to end beyond the bound, and the saved trace to replay. */
async function expectViolatedBeyond(subject: Spec, reason: string): Promise<void> {
  for (const option of SEARCHES) {
    const { code, text, files } = await checkCommand(subject, option);
    expect([code, text], option).toEqual([
      1,
      expect.stringContaining('last step exceeds the bound'),
    ]);
    expect(text).toContain(reason);
    const file = [...files.keys()].find((path) => path.endsWith('.json'))!;
    expect((await run(['replay', file], [subject], { files })).code).toBe(0);
  }
}

const { role, protocol, step } = vocabulary<never, 'node'>();

/** Counters that the bound stops at 2. The first outcome of their last step is 4, and the second is 3. */
const counters = protocol({
  name: 'counters',
  roles: () => ({
    node: {
      count: 3,
      symmetric: true,
      role: role<number>({
        initial: () => 0,
        actions: { add: (count) => (count < 2 ? step(count + 1) : [step(4), step(3)]) },
      }),
    },
  }),
});

const sumOf = (counts: Iterable<number>): number => [...counts].reduce((sum, one) => sum + one);

function assertSmall(count: number): boolean {
  if (count === 4) throw new Error('not defined');
  assert.ok(count < 3, 'too many');
  return true;
}

describe('a refinement', () => {
  test('is violated, with advice that fits it', async () => {
    const text = await expectVerdict(stacksSpec, 'VIOLATED');
    expect(text).toContain('fails after 4 steps');
    expect(text).toContain('If a guard of the abstract model only repeats that bound, delete');
    await expectViolatedBeyond(stacksSpec, 'no action of channel leads');
  });

  const total = system({
    name: 'total',
    define: () => behaviour({ sum: 0 }, { add: ({ sum }) => ({ sum: sum + 1 }) }),
  });
  const refining = (measure: (count: number) => number) =>
    spec(counters, {
      about: 'the sum grows by one',
      bounds: { count: atMost(2, 'node', (count) => count) },
      properties: [
        refines('it counts', total, {
          map: ({ node }) => ({ sum: sumOf(node.map(measure).values()) }),
        }),
      ],
    });
  const upTo = (last: number, count: number) => {
    if (count > last) throw new Error('not defined');
    return count;
  };

  test.each([2, 3])('holds if its map is correct, and throws above %i', async (last) => {
    for (const option of ['--strategy=bfs', '--engine=reference'])
      expect(
        (
          await checkCommand(
            refining((count) => upTo(last, count)),
            option,
          )
        ).code,
      ).toBe(0);
  });

  test('holds if an abstract action throws only where the pruned step needs it', async () => {
    const counter = (name: string, next: (count: number) => number) =>
      system({
        name,
        define: () => behaviour({ count: 0 }, { add: ({ count }) => ({ count: next(count) }) }),
      });
    const subject = spec(
      counter('counter', (count) => count + 1),
      {
        about: 'it counts',
        bounds: { count: atMostOverall(2, ({ count }) => count) },
        properties: [
          refines(
            'it counts to two',
            counter('partial', (count) => upTo(2, count + 1)),
            { map: ({ count }) => ({ count }) },
          ),
        ],
      },
    );
    for (const option of ['--strategy=bfs', '--engine=reference'])
      expect((await checkCommand(subject, option)).code).toBe(0);
  });

  test('is violated beside a step on which its map throws', async () => {
    const subject = refining((count) => (upTo(3, count) === 3 ? 9 : count));
    await expectViolatedBeyond(subject, 'no action of total leads');
  });

  test('is violated if an assertion fails in its map', async () => {
    await expectViolatedBeyond(
      refining((count) => Number(assertSmall(count)) * count),
      'too many',
    );
  });
});

describe('an assertion', () => {
  test('fails the invariant of a state-machine model', async () => {
    await expectVerdict(assertingSpec, 'VIOLATED');
    await expectViolatedBeyond(assertingSpec, 'an assertion fails');
  });

  describe.each(['process', 'overall'])('under a bound of kind %s', (kind) => {
    const asserting = (isOfSteps: boolean, holds: (count: number) => boolean) =>
      spec(counters, {
        about: 'small counters',
        bounds: {
          count:
            kind === 'process'
              ? atMost(2, 'node', (count) => count)
              : atMostOverall(2, ({ node }) => node.max() ?? 0),
        },
        properties: [
          isOfSteps
            ? stepInvariant(
                'small',
                eachStep('node', (_, after) => holds(after)),
              )
            : invariant('small', each('node', holds)),
        ],
      });

    test.each([false, true])(
      'fails, unlike another exception (of steps: %s)',
      async (isOfSteps) => {
        const failing = asserting(isOfSteps, assertSmall);
        await expectViolatedBeyond(failing, 'an assertion fails: too many');
        expect((await check(failing, { set: { network: 'any' } })).verdict).toBe('VIOLATED');
        const throwing = asserting(isOfSteps, (count) => assertSmall(count === 3 ? 4 : count));
        expect((await check(throwing)).verdict).toBe('HOLDS');
      },
    );
  });
});

test('an invariant that repeats the bound should lose that part', async () => {
  expect(await expectVerdict(bufferSpec, 'VIOLATED')).toContain(
    'If the invariant only repeats that bound, delete that part of it.',
  );
});
