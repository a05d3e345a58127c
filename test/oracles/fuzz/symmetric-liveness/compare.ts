/** Compares liveness and refinement under symmetry with the search without it, and with a naive checker. */

import { deepStrictEqual, ok, strictEqual } from 'node:assert';
import type { Spec } from '../../../../checker/index.ts';
import { CannotFold } from '../../../../checker/language/errors.ts';
import { isLiveness } from '../../../../checker/language/property/property.ts';
import { type Configuration, configure } from '../../../../checker/language/spec/configuration.ts';
import { NumberUse } from '../../../../checker/language/values/number-use.ts';
import { confirmPath } from '../../../../checker/search/confirmation/confirm.ts';
import type { Exploration } from '../../../../checker/search/engine/engine.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';
import { fastEngine } from '../../../../checker/search/fast-engine/index.ts';
import { transitionSystemOf } from '../../../../checker/search/semantics/configured-system.ts';
import { graphOf } from '../../reference/liveness.ts';
import { withSizeLimits } from '../../reference/size-limits.ts';
import type { RandomSource } from '../random-source.ts';
import { drawSizeLimits } from '../trial.ts';
import { exits, machines, refinements } from './machines.ts';
import { decideNaively } from './naive.ts';
import { connections, timers, tokens } from './protocols.ts';

export const SYMMETRIC_FAMILIES = {
  'symmetric-machines': machines,
  exits,
  'symmetric-refinement': refinements,
  'symmetric-tokens': tokens,
  'symmetric-sockets': connections,
  'symmetric-timers': timers,
};

/** The limits on the states without symmetry. The reference semantics, which the naive checker needs, is far slower. */
const [MIN_STATES, MAX_NAIVE_STATES, MAX_STATES] = [6, 400, 4000];

/**
 * @returns one word or phrase for each thing that was compared; undefined if the model is too small or too large
 * @throws AssertionError on a difference
 */
export async function compareWithUnreduced(
  spec: Spec,
  random: RandomSource,
): Promise<readonly string[] | undefined> {
  const configuration = configure(spec);
  const options: SearchOptions = {
    // Both skip the purity tests, which would take most of the time. Only the second looks for undone goals, but it would test more shifts.
    purpose: configuration.rising ? 'audit of liveness' : 'partial round',
    strategy: 'bfs',
    seed: 1,
    keepGoing: true,
    limits: { states: MAX_STATES },
  };
  const plain = await fastEngine.explore(configuration, options);
  if (!plain.complete || plain.states < MIN_STATES) return undefined;
  const own: SearchOptions = {
    ...options,
    symmetry: true,
    engine: random.pick('auto', 'auto', 'plain'),
    strategy: random.oneIn(6) ? 'dfs' : 'bfs',
  };
  const sizeLimits = random.oneIn(3) ? drawSizeLimits(random, plain.states) : {};
  const reduced = await withSizeLimits(sizeLimits, () => fastEngine.explore(configuration, own));
  const facts = [
    ...compareSearches(configuration, plain, reduced, own),
    ...compareWithNaive(configuration, plain.states, reduced),
  ];
  if (!configuration.rising || !Array.from(plain.prunedCounts).some(Boolean)) return facts;
  return [...facts, ...(await compareFolded(configuration, options))];
}

async function compareFolded(configuration: Configuration, options: SearchOptions) {
  const folded = () => ({ ...configuration, folding: { minGap: 1, use: new NumberUse(true) } });
  const plain = await fastEngine.explore(folded(), options).catch((error: unknown) => {
    if (!(error instanceof CannotFold)) throw error;
  });
  if (!plain?.complete) return [];
  const reduced = await fastEngine.explore(folded(), { ...options, symmetry: true });
  const facts = compareSearches(folded(), plain, reduced, options);
  return facts.map((fact) => `folded: ${fact}`);
}

function compareSearches(
  configuration: Configuration,
  plain: Exploration,
  reduced: Exploration,
  { strategy }: SearchOptions,
): readonly string[] {
  const { symmetry, whyUnreduced = '' } = reduced;
  ok(
    symmetry || /names more than one|treats some processes specially/.test(whyUnreduced),
    whyUnreduced,
  );
  strictEqual(symmetry ? symmetry.unreduced : reduced.states, plain.states, 'the states differ');
  const kindsIn = ({ decisions }: Exploration) =>
    decisions.map((decision) =>
      decision.kind === 'nothing' && decision.undoing ? 'undone' : decision.kind,
    );
  deepStrictEqual(kindsIn(reduced), kindsIn(plain));
  for (const [index, property] of configuration.properties.entries()) {
    const [expected, actual] = [plain.decisions[index]!, reduced.decisions[index]!];
    if (expected.kind !== 'found' || actual.kind !== 'found') continue;
    // This throws unless the path is folded, whose loop may be unfair with real numbers.
    if (confirmPath(configuration, property, actual.path).status === 'undecided')
      strictEqual(confirmPath(configuration, property, expected.path).status, 'undecided');
    const [shortest, length] = [expected, actual].map(({ path }) => path.loop ?? path.steps.length);
    const message = `"${property.name}" takes ${length} steps instead of ${shortest}`;
    ok(strategy === 'dfs' || length! <= shortest!, message);
  }
  return symmetry ? [`${symmetry.group} permutations`, ...kindsIn(reduced)] : ['without symmetry'];
}

/** The naive checker knows neither formulas nor rising numbers. */
function compareWithNaive(configuration: Configuration, states: number, reduced: Exploration) {
  if (configuration.rising || states > MAX_NAIVE_STATES) return [];
  const properties = configuration.properties.filter(
    ({ kind }) => isLiveness(kind) && kind !== 'formula',
  );
  if (properties.length === 0) return [];
  const graph = graphOf(transitionSystemOf(configuration), configuration, Infinity)!;
  for (const property of properties) {
    const { kind } = reduced.decisions[configuration.properties.indexOf(property)]!;
    const expected = decideNaively(graph, configuration, property);
    strictEqual(
      kind,
      expected,
      `"${property.name}" is ${kind}, but the naive checker says ${expected}`,
    );
  }
  return ['naive checker'];
}
