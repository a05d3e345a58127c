import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  behaviour,
  refines,
  type SubjectOf,
  spec,
  strong,
  system,
  weak,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { runs } from '../../../support/samples.ts';
import { generousSpec } from './refinements.ts';

const STATES = 4;
const ABSTRACT_STATES = 3;

interface At {
  readonly at: number;
}

interface Move {
  readonly action: string;
  readonly from: number;
  readonly to: number;
}

/** A walk on a small graph, and a walk on a smaller one that it may refine. */
interface Table {
  readonly moves: readonly Move[];
  readonly abstractMoves: readonly Move[];
  /** The abstract state of each state. */
  readonly map: readonly number[];
  readonly fair: readonly Assumption[];
  readonly kept: readonly Assumption[];
}

interface Assumption {
  readonly isStrong: boolean;
  readonly action: string;
}

const movesIn = (states: number, actions: readonly string[], most: number) =>
  fc.uniqueArray(
    fc.record({
      action: fc.constantFrom(...actions),
      from: fc.nat(states - 1),
      to: fc.nat(states - 1),
    }),
    { minLength: 1, maxLength: most, selector: (move) => JSON.stringify(move) },
  );

const assumptions = (actions: readonly string[], minLength: number) =>
  fc.uniqueArray(fc.record({ isStrong: fc.boolean(), action: fc.constantFrom(...actions) }), {
    ...{ minLength, maxLength: 2, selector: ({ action }) => action },
  });

const tables: fc.Arbitrary<Table> = fc.record({
  moves: movesIn(STATES, ['a', 'b'], 8),
  abstractMoves: movesIn(ABSTRACT_STATES, ['A', 'B'], 6),
  map: fc.array(fc.nat(ABSTRACT_STATES - 1), { minLength: STATES, maxLength: STATES }),
  fair: assumptions(['a', 'b'], 0),
  kept: assumptions(['A', 'B'], 1),
});

const walk = (name: string, start: number, actions: readonly string[], moves: readonly Move[]) =>
  system({
    name,
    define: () =>
      behaviour<At>(
        { at: start },
        Object.fromEntries(
          actions.map((action) => [
            action,
            ({ at }: At) =>
              moves
                .filter((move) => move.action === action && move.from === at)
                .map(({ to }) => ({ at: to })),
          ]),
        ),
      ),
  });

const termsOf = (all: readonly Assumption[]) =>
  all.map(({ isStrong, action }) => (isStrong ? strong(action) : weak(action)));

const specOf = ({ moves, abstractMoves, map, fair, kept }: Table) => {
  const model = walk('walk', 0, ['a', 'b'], moves);
  const abstract = walk('smaller-walk', map[0]!, ['A', 'B'], abstractMoves);
  return spec(model, {
    about: '',
    properties: [
      refines<SubjectOf<typeof model>, unknown, At, unknown>('it is a smaller walk', abstract, {
        map: ({ at }) => ({ at: map[at]! }),
        keeps: termsOf(kept),
        fairness: termsOf(fair),
      }),
    ],
  });
};

const subsets = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  Array.from({ length: 2 ** items.length }, (_, bits) => items.filter((_, at) => (bits >> at) & 1));

/**
 * Whether the runs that take some steps again and again for ever are fair, by the definition in TLA+: a class that is possible in all of
 * their states (strong: in one) is taken.
 */
const isFair = (
  all: readonly Assumption[],
  moves: readonly Move[],
  states: readonly number[],
  taken: readonly (readonly [from: number, to: number])[],
): boolean =>
  all.every(({ isStrong, action }) => {
    const own = moves.filter((move) => move.action === action && move.from !== move.to);
    const isPossible = (state: number) => own.some(({ from }) => from === state);
    const isTaken = taken.some(([from, to]) =>
      own.some((one) => one.from === from && one.to === to),
    );
    return isTaken || !(isStrong ? states.some(isPossible) : states.every(isPossible));
  });

/** Tries each set of steps that a run may take for ever, and each state in which it may stop. */
function judged({ moves, abstractMoves, map, fair, kept }: Table): 'holds' | 'violated' {
  const steps = moves.filter(({ from, to }) => from !== to);
  const reached = new Set([0]);
  for (const state of reached)
    for (const { from, to } of steps) if (from === state) reached.add(to);
  const isEndless = (taken: readonly Move[]) =>
    taken.every((one) => {
      const seen = new Set([one.to]);
      for (const state of seen) for (const { from, to } of taken) if (from === state) seen.add(to);
      return taken.every(({ from }) => seen.has(from));
    });
  const ways = [
    ...[...reached].map((state) => ({ states: [state], taken: [] as readonly Move[] })),
    ...subsets(steps.filter(({ from }) => reached.has(from)))
      .filter((taken) => taken.length > 0 && isEndless(taken))
      .map((taken) => ({ states: taken.map(({ from }) => from), taken })),
  ];
  const isWrong = ({ states, taken }: (typeof ways)[number]) => {
    // A run may take a step as any of the actions that make it.
    const pairs = taken.map(({ from, to }) => [from, to] as const);
    const mapped = pairs
      .map(([from, to]) => [map[from]!, map[to]!] as const)
      .filter(([from, to]) => from !== to);
    return (
      isFair(fair, moves, states, pairs) &&
      !isFair(
        kept,
        abstractMoves,
        states.map((state) => map[state]!),
        mapped,
      )
    );
  };
  return ways.some(isWrong) ? 'violated' : 'holds';
}

test('fairness preservation of random refinements agrees with brute force', async () => {
  const seen = { holds: 0, violated: 0 };
  await fc.assert(
    fc.asyncProperty(tables, async (table) => {
      const { properties } = await checkConfiguration(
        configure(specOf(table)),
        searching('bfs', { keepGoing: true }),
      );
      const expected = judged(table);
      expect(properties[1]?.status).toBe(expected);
      seen[expected]++;
    }),
    { numRuns: runs(400) },
  );
  for (const count of Object.values(seen)) expect(count).toBeGreaterThan(runs(400) / 10);
});

test.each([
  [false, 'holds'],
  [true, 'violated'],
])(
  'a loop may pass an abstract action only if that is weakly fair (strong: %s)',
  async (isStrong, status) => {
    const loop = (action: string) => [0, 1].map((from) => ({ action, from, to: 1 - from }));
    const passing = specOf({
      moves: loop('a'),
      abstractMoves: [...loop('A'), { action: 'B', from: 0, to: 2 }],
      map: [0, 1],
      fair: [{ isStrong: false, action: 'a' }],
      kept: [{ isStrong, action: 'B' }],
    });
    const { properties } = await checkConfiguration(configure(passing), searching('bfs'));
    expect(properties[1]?.status).toBe(status);
  },
);

test('the map may read messages, even if they determine the abstract action of a step', async () => {
  const { properties } = await checkConfiguration(
    configure(generousSpec),
    searching('bfs', { keepGoing: true }),
  );
  expect(
    properties.map(({ name, status, reason }) => [name, status, reason]),
  ).toMatchInlineSnapshot(`
    [
      [
        "it is given away",
        "holds",
        undefined,
      ],
      [
        "it is given away: fairness",
        "holds",
        undefined,
      ],
      [
        "it is given away without a message",
        "holds",
        undefined,
      ],
      [
        "it is given away without a message: fairness",
        "violated",
        "although eventually always give member-2 is possible, from the start, there is no step for which give member-2 is true",
      ],
    ]
  `);
});

test('fairness of an unknown abstract action is rejected, and so is fairness that has no effect', () => {
  const model = walk('walk', 0, ['a'], []);
  const about = (definition: object) => () =>
    configure(
      spec(model, {
        about: '',
        properties: [
          refines<SubjectOf<typeof model>, unknown, At, unknown>('it walks', model, {
            map: (state) => state,
            ...definition,
          }),
        ],
      }),
    );
  expect(about({ keeps: weak('b') })).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: walk: property "it walks: fairness" cannot be built with these parameters: walk: in the fairness of property "it walks: fairness": There is no action, message, fault or timer named "b". Choose from: a.]`,
  );
  expect(about({ fairness: weak('a') })).toThrowErrorMatchingInlineSnapshot(
    `[ModelError: refines "it walks": fairness has no effect without keeps. Use keeps to state which fairness conditions of the abstract system the model must preserve.]`,
  );
});
