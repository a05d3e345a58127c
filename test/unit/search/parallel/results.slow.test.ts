import { Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import { checkSpec } from '../../../../checker/commands/check-spec.ts';
import {
  behaviour,
  each,
  invariant,
  messagesInFlight,
  onePer,
  remember,
  type Spec,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { range } from '../../../../checker/language/collections.ts';
import { configureScopes } from '../../../../checker/language/spec/configuration.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';
import type { CheckResult, SearchLimits } from '../../../../checker/search/engine/result.ts';
import { runs } from '../../../support/samples.ts';
import { LATE_MISTAKES } from '../diagnostics/late-mistakes.ts';
import { checkInTurns } from './simulated-threads.ts';

const alone = async (of: Spec, limits: SearchLimits = {}) =>
  (await checkSpec(configureScopes(of), { symmetry: true, limits })).result;
const inThreads = async (of: Spec, seed: number, limits: SearchLimits = {}) =>
  (await checkSpec(configureScopes(of), { symmetry: true, limits, seed, threads: 3 }, checkInTurns))
    .result;

const essenceOf = (result: CheckResult) => ({
  outcome: result.outcome,
  stopped: result.stopped,
  warnings: warningsOf(result)
    .map(({ code, subject }) => `${code}: ${subject}`)
    .sort(),
  properties: result.properties.map(({ name, status, path }) => [name, status, path?.steps.length]),
  ...(result.outcome !== 'violated' && {
    counts: [result.states, result.transitions, result.depth, result.levels, result.frontier],
    details: [result.actions, result.limits, result.blocked, result.audit, result.idleProcesses],
  }),
});

/** Returns what the searches agree on. */
async function expectSameAsAlone(of: Spec, limits: SearchLimits = {}) {
  const expected = essenceOf(await alone(of, limits));
  for (const seed of [1, 2, 3].slice(0, runs(3))) {
    const result = await inThreads(of, seed, limits);
    expect(essenceOf(result)).toEqual(expected);
    expect(result.threads?.expansions?.filter(Boolean).length).toBeGreaterThan(1);
  }
  return expected;
}

test.each(Object.entries(LATE_MISTAKES))('the threads together warn of %s', async (_, specOf) => {
  expect(essenceOf(await inThreads(specOf(2), 1))).toEqual(essenceOf(await alone(specOf(2))));
});

describe('no warning is false although each thread sees only some lanes', () => {
  type Message = { kind: 'ping'; urgent?: true };
  type Local = { readonly lane: number; readonly at: number };
  const { role, protocol, step, send } = vocabulary<Message, 'node'>();
  const LAST = 29;
  const lanes = (sent: (lane: number) => readonly Message[]) =>
    protocol({
      name: 'lanes',
      roles: () => ({
        node: {
          count: 1,
          role: role<Local>({
            initial: () => ({ lane: -1, at: 0 }),
            actions: {
              choose: ({ at }) =>
                at === 0 && range(0, LAST + 1).map((lane) => step({ lane, at: 1 })),
              ping: ({ lane, at }, { self }) =>
                at === 1 &&
                step(
                  { lane, at: 2 },
                  sent(lane).map((message) => send(self, message)),
                ),
            },
            on: { ping: ({ lane }, { urgent }) => urgent === true && step({ lane, at: 3 }) },
          }),
        },
      }),
    });
  const urgentIn = (chosen: number) =>
    lanes((lane) => [lane === chosen ? { kind: 'ping', urgent: true } : { kind: 'ping' }]);
  const inRange = (model: ReturnType<typeof lanes>, inFlight = 2) =>
    spec(model, {
      about: '',
      bounds: { inFlight: messagesInFlight(inFlight) },
      properties: [
        invariant(
          'in range',
          each('node', ({ at }) => at < 4),
        ),
      ],
    });

  test('of a field and an effect that only one lane has', async () => {
    const { warnings } = await expectSameAsAlone(inRange(urgentIn(LAST)));
    expect(warnings).toEqual([]);
  });

  test('of a step that fits under the bound in only one lane', async () => {
    const model = lanes((lane) =>
      range(0, lane === LAST ? 1 : 2).map(() => ({ kind: 'ping', urgent: true })),
    );
    const { warnings } = await expectSameAsAlone(inRange(model, 1));
    expect(warnings).toEqual([]);
  });

  test('of a onePer whose key has different facts in two lanes', async () => {
    const model = remember(urgentIn(0), {
      facts: { votes: Set<{ readonly term: number; readonly lane: number }>() },
      by: {
        node: (_, { lane, at }) =>
          at === 2 && lane % LAST === 0 ? { votes: { term: 1, lane } } : {},
      },
    });
    const { warnings } = await expectSameAsAlone(
      spec(model, {
        about: '',
        properties: [
          invariant('one vote', (_, { history }) => onePer(history.votes, ({ term }) => term)),
        ],
      }),
    );
    expect(warnings).toEqual([]);
  });
});

describe('on a grid', () => {
  const grid = (onStep = (_x: number, _y: number) => {}) =>
    spec(
      system({
        name: 'grid',
        define: () =>
          behaviour(
            { x: 0, y: 0, size: 12 },
            {
              right: ({ x, size }) => x < size && { x: x + 1 },
              up({ x, y, size }) {
                onStep(x, y);
                return y < size && { y: y + 1 };
              },
            },
          ),
      }),
      {
        about: '',
        properties: [
          invariant('constant', ({ size }) => size === 12),
          stepInvariant('rising', (before, after) => after.x >= before.x),
        ],
      },
    );

  test('only a property that reads constants in all threads is vacuous', async () => {
    expect((await expectSameAsAlone(grid())).warnings).toEqual(['vacuous-property: constant']);
  });

  test('a limit on the depth gives the counts of one thread', async () => {
    expect(await expectSameAsAlone(grid(), { depth: 9 })).toMatchObject({ stopped: 'depth' });
  });

  test('a limit on states ends the search only if there are more', async () => {
    expect(await inThreads(grid(), 1, { states: 169 })).toMatchObject({ outcome: 'holds' });
    expect(await inThreads(grid(), 1, { states: 168 })).toMatchObject({
      outcome: 'inconclusive',
      stopped: 'states',
    });
  });

  test.each([
    [1, 11],
    [11, 1],
    [12, 12],
  ])('an exception at (%i, %i) is a shortest counterexample', async (column, row) => {
    const { properties } = await expectSameAsAlone(
      grid((x, y) => {
        if (x === column && y === row) throw new Error('a hole');
      }),
    );
    expect(properties.at(-1)).toEqual([expect.any(String), 'violated', column + row]);
  });
});
