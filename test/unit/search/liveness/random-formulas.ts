import fc from 'fast-check';
import { expect } from 'vitest';
import {
  atMostOverall,
  behaviour,
  formula,
  type Spec,
  spec,
  strong,
  system,
  weak,
} from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';
import type { Formula } from '../../../../checker/language/property/formula.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import type { Edge } from './brute-force.ts';
import {
  allPartsOf,
  type FormulaProblem,
  isTrueIn,
  isTrueOf,
  judgeFormula,
  type Told,
} from './formula-oracle.ts';

const MOST = 4;
const ACTIONS = ['a', 'b', 'c'];

interface At {
  readonly at: number;
}

/** A system whose state is a number; its actions lead from one to another. Numbers above `most` are beyond a bound. */
interface Table {
  readonly moves: readonly {
    readonly action: string;
    readonly from: number;
    readonly to: number;
  }[];
  readonly most: number;
  readonly fair: readonly { readonly isStrong: boolean; readonly action: string }[];
  readonly told: Told;
}

const { told } = fc.letrec<{ told: Told }>((tie) => ({
  told: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    fc.record({ word: fc.constant('state' as const), states: fc.nat(2 ** (MOST + 1) - 1) }),
    fc.record({
      word: fc.constantFrom('everyStep', 'someStep'),
      sums: fc.nat(2 ** (2 * MOST) - 1),
    }),
    fc.record({ word: fc.constantFrom('always', 'eventually'), part: tie('told') }),
    fc.record({ word: fc.constantFrom('always', 'eventually', 'not'), part: tie('told') }),
    fc.record({
      word: fc.constantFrom('and', 'or', 'implies'),
      parts: fc.tuple(tie('told'), tie('told')),
    }),
  ),
}));

/** What is so again and again, or from some state on for ever, as premises are written in TLA+: `[]<>P /\ <>[]Q => R`. */
const assumed = fc
  .record({
    words: fc.constantFrom(['always', 'eventually'] as const, ['eventually', 'always'] as const),
    part: told,
  })
  .map(
    ({ words: [outer, inner], part }): Told => ({
      word: outer,
      part: { word: inner, part },
    }),
  );
const assuming = fc
  .tuple(assumed, assumed, fc.constantFrom('and', 'or'), fc.oneof(assumed, told))
  .map(
    ([one, other, word, part]): Told => ({
      word: 'implies',
      parts: [{ word, parts: [one, other] }, part],
    }),
  );

const tables: fc.Arbitrary<Table> = fc.record({
  moves: fc.uniqueArray(
    fc.record({ action: fc.constantFrom(...ACTIONS), from: fc.nat(MOST), to: fc.nat(MOST) }),
    { minLength: 1, maxLength: 9, selector: (move) => JSON.stringify(move) },
  ),
  most: fc.oneof(
    { weight: 3, arbitrary: fc.constant(MOST) },
    { weight: 1, arbitrary: fc.nat(MOST) },
  ),
  fair: fc.uniqueArray(fc.record({ isStrong: fc.boolean(), action: fc.constantFrom(...ACTIONS) }), {
    maxLength: 2,
    selector: ({ action }) => action,
  }),
  told: fc.oneof(told, assuming),
});

/** The formula in the words of the API. */
const property = ({ told, fair }: Table) =>
  formula<SystemSubject<At>>(
    'it is so',
    (words) => {
      const made = (one: Told): Formula | ((state: At) => boolean) => {
        switch (one.word) {
          case 'state':
            return ({ at }) => isTrueIn(one, at);
          case 'everyStep':
          case 'someStep':
            return words[one.word]((before, after) => isTrueOf(one, before.at, after.at));
          case 'always':
          case 'eventually':
          case 'not':
            return words[one.word](made(one.part));
          default:
            return words[one.word](made(one.parts[0]), made(one.parts[1]));
        }
      };
      return made(told);
    },
    { fairness: fair.map(({ isStrong, action }) => (isStrong ? strong(action) : weak(action))) },
  );

const specOf = (table: Table): Spec =>
  spec(
    system({
      name: 'ways',
      define: () =>
        behaviour<At>(
          { at: 0 },
          Object.fromEntries(
            ACTIONS.map((action) => [
              action,
              ({ at }: At) =>
                table.moves
                  .filter((move) => move.action === action && move.from === at)
                  .map(({ to }) => ({ at: to })),
            ]),
          ),
        ),
    }),
    {
      about: 'ways between numbers',
      properties: [property(table)],
      bounds: { most: atMostOverall(table.most, ({ at }) => at) },
    },
  );

/** The same system as a graph of its reachable states, for the judge. */
function problemOf({ moves, most, fair, told }: Table): FormulaProblem {
  const edges = moves
    .filter(({ from, to }) => from !== to)
    .map(
      ({ action, from, to }): Edge => ({
        from,
        to: to > most ? null : to,
        classes: fair.flatMap((one, fairClass) => (one.action === action ? [fairClass] : [])),
      }),
    );
  const reached = new Set([0]);
  for (const state of reached)
    for (const { from, to } of edges) if (from === state && to !== null) reached.add(to);
  return {
    size: MOST + 1,
    roots: [0],
    edges: edges.filter(({ from }) => reached.has(from)),
    strong: fair.map(({ isStrong }) => isStrong),
    told,
  };
}

/** Compares the verdicts of the engine on random formulas with those of the judge. */
export async function compareFormulas(runs: number): Promise<void> {
  const seen: Record<string, number> = { holds: 0, violated: 0, undecided: 0 };
  await fc.assert(
    fc.asyncProperty(tables, async (table) => {
      const parts = allPartsOf(table.told);
      fc.pre(parts.filter(({ word }) => word === 'state').length <= 3);
      fc.pre(parts.filter((one) => 'sums' in one).length <= 2);
      const expected = judgeFormula(problemOf(table));
      // A violation is confirmed on its run by the definitions of the words, or else an error is thrown.
      const { properties } = await checkConfiguration(configure(specOf(table)), searching('bfs'));
      expect(properties[0]?.status).toBe(expected);
      seen[expected]!++;
    }),
    { numRuns: runs },
  );
  for (const count of Object.values(seen)) expect(count).toBeGreaterThan(runs / 50);
}
