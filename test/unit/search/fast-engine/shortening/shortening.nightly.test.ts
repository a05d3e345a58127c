import { Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  behaviour,
  deadlockFree,
  invariant,
  leadsTo,
  reachable,
  type Spec,
  spec,
  stepInvariant,
  system,
  vocabulary,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { CheckResult, SearchOptions } from '../../../../../checker/search/engine/result.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { run } from '../../../commands/cli/fake-io.ts';

interface Climb {
  readonly height: number;
  readonly rests: number;
}

const fail = (message: string): never => {
  throw new Error(message);
};

/** Depth-first search takes the last action first, so it takes all rests before it climbs. */
const climber = (rests: number, onClimb: (state: Climb) => void = () => {}) =>
  system({
    name: 'climber',
    define: () =>
      behaviour<Climb>(
        { height: 0, rests: 0 },
        {
          climb: (state) => {
            onClimb(state);
            return state.height < 3 && { height: state.height + 1 };
          },
          rest: (state) => state.height === 0 && state.rests < rests && { rests: state.rests + 1 },
        },
      ),
  });

const isLow = ({ height }: Climb) => height < 3;

const climbing = (...model: Parameters<typeof climber>): Spec =>
  spec(climber(...model), { about: '', properties: [invariant('it stays low', isLow)] });

const depthFirst = (of: Spec, options: Partial<SearchOptions> = {}) =>
  checkConfiguration(configure(of), searching('dfs', options));

/** The length of each path before and after it was shortened. */
const lengths = ({ properties }: CheckResult): string =>
  properties
    .flatMap(({ path }) => path ?? [])
    .map(({ steps, removed = 0 }) => `${steps.length + removed} → ${steps.length}`)
    .join(', ');

describe('a trace is shortened', () => {
  test('for each kind of safety property, and for a witness', async () => {
    const of = spec(climber(20), {
      about: '',
      properties: [
        invariant('it stays low', isLow),
        stepInvariant('it never leaves the first step', (before) => before.height !== 1),
        deadlockFree('it never deadlocks'),
        reachable('it has begun', ({ height }) => height > 0),
      ],
    });
    const result = await depthFirst(of, { keepGoing: true });
    expect(lengths(result)).toBe('23 → 3, 22 → 2, 23 → 3, 1 → 1');
  });

  test('by a step that it does not contain', async () => {
    const jumper = system({
      name: 'jumper',
      define: () =>
        behaviour(
          { at: 0 },
          {
            jump: ({ at }) => at === 1 && { at: -1 },
            land: ({ at }) => at === -1 && { at: 9 },
            walk: ({ at }) => at >= 0 && { at: at + 1 },
          },
        ),
    });
    const of = spec(jumper, {
      about: '',
      properties: [invariant('it stays near', ({ at }) => at < 12)],
    });
    expect(lengths(await depthFirst(of))).toBe('12 → 6');
  });

  test('from 10,000 steps', async () => {
    expect(lengths(await depthFirst(climbing(10_000)))).toBe('10003 → 3');
  });

  test('even if the search was interrupted just as it found the trace', async () => {
    const stop = new AbortController();
    const of = climbing(20, ({ height }) => height === 2 && stop.abort());
    const result = await depthFirst(of, { signal: stop.signal });
    expect(lengths(result)).toBe('23 → 3');
    expect(result.properties[0]).not.toHaveProperty('unconfirmed');
  });

  test('up to the cycle of a lasso', async () => {
    const wanderer = system({
      name: 'wanderer',
      define: () =>
        behaviour(
          { at: 0 },
          { move: ({ at }) => at < 9 && [{ at: at + 1 }, { at: Math.max(0, at - 1) }] },
        ),
    });
    const of = spec(wanderer, {
      about: '',
      properties: [
        leadsTo(
          'it returns',
          ({ at }) => at === 9,
          ({ at }) => at === 0,
        ),
      ],
    });
    const { properties } = await checkConfiguration(configure(of), searching('random'));
    expect(properties[0]?.path).toMatchObject({ loop: 9, steps: { length: 9 } });
    expect(properties[0]?.path?.removed).toBeGreaterThan(0);
  });
});

describe('the trace to an exception ends in the same exception', () => {
  /** The other exception is nearer, but depth-first search does not reach it. */
  const stumble = ({ height, rests }: Climb) => {
    if (height === 1 && rests === 0) fail('too early');
    if (height === 2) fail('too high');
  };

  test('in a state-machine model', async () => {
    const result = await depthFirst(climbing(20, stumble));
    expect(lengths(result)).toBe('22 → 3');
    expect(result.properties.at(-1)?.reason).toBe('climb failed: too high');
  });

  test('in a protocol', async () => {
    const { role, protocol, step } = vocabulary<never, 'climber'>();
    const climber = role<Climb>({
      initial: () => ({ height: 0, rests: 0 }),
      actions: {
        climb: (state) => {
          stumble(state);
          return step({ ...state, height: state.height + 1 });
        },
        rest: ({ height, rests }) =>
          height === 0 && rests < 20 && step({ height, rests: rests + 1 }),
      },
    });
    const model = protocol({
      name: 'climbers',
      roles: () => ({ climber: { count: 1, role: climber } }),
    });
    const result = await depthFirst(spec(model, { about: '', properties: [] }));
    expect(lengths(result)).toBe('22 → 3');
    expect(result.properties.at(-1)?.reason).toBe('climber: climb failed: too high');
  });
});

describe('a counterexample survives a state that the search has not visited', () => {
  const isHasty = ({ height, rests }: Climb) => height === 1 && rests < 5;

  test('in which the model throws', async () => {
    const result = await depthFirst(climbing(20, (state) => isHasty(state) && fail('unrested')));
    expect(lengths(result)).toBe('23 → 8');
    expect(result.properties).toMatchObject([{ name: 'it stays low', status: 'violated' }]);
  });

  test('in which the model is invalid', async () => {
    const result = await depthFirst(climbing(20, (state) => isHasty(state) && Math.random()));
    expect(lengths(result)).toBe('23 → 12');
  });

  test('in which a split collection needs more slots', async () => {
    const collector = system({
      name: 'collector',
      define: () =>
        behaviour(
          { height: 0, rests: 0, seen: Set<number>() },
          {
            climb: ({ height, rests, seen }) => ({
              height: height + 1,
              seen: height === 1 && rests < 5 ? Set([1, 2, 3, 4, 5, 6, 7, 8, 9]) : seen,
            }),
            rest: ({ height, rests }) => height === 0 && rests < 20 && { rests: rests + 1 },
          },
        ),
    });
    const of = spec(collector, { about: '', properties: [invariant('it stays low', isLow)] });
    expect(lengths(await depthFirst(of, { engine: 'plain' }))).toBe('23 → 8');
  });
});

test('shortening leaves the counts of the search alone', async () => {
  const result = await depthFirst(climbing(20));
  expect(result).toMatchObject({ states: 44, transitions: 43, depth: 22 });
  expect(result.actions).toEqual([
    { name: 'climb', taken: 23 },
    { name: 'rest', taken: 20 },
  ]);
});

test('the report says from how many steps a trace was shortened', async () => {
  const line = ['check', 'climber', '--strategy', 'dfs'];
  expect((await run(line, [climbing(20)])).out).toContain(
    'fails after 3 steps (shortened from 23, but may not be the shortest).',
  );
  expect((await run(line, [climbing(0)])).out).toContain(
    'fails after 3 steps (may not be the shortest).',
  );
  const { out } = await run([...line, '--format', 'json'], [climbing(20)]);
  expect(JSON.parse(out).properties).toMatchObject([{ mayNotBeShortest: true, shortenedFrom: 23 }]);
});
