import type { Subject } from '../../../checker/language/model/subject.ts';
import { isLiveness, type Property } from '../../../checker/language/property/property.ts';
import type { EngineDecision, Exploration } from '../../../checker/search/engine/engine.ts';
import { isWitness } from '../../../checker/search/semantics/evaluate-predicate.ts';
import type { Oracle } from './oracle.ts';
import type { Trial } from './trial.ts';

/**
 * The ways in which the result of a search contradicts the oracle, one sentence each.
 * @throws ModelError if one of its paths is not an execution of the model
 */
export function differencesOf(trial: Trial, found: Exploration, oracle: Oracle): readonly string[] {
  const { properties } = trial.configuration;
  const isViolated = (index: number) =>
    found.decisions[index]?.kind === 'found' && !isWitness(properties[index]!.kind);
  const hasEnough =
    !trial.options.keepGoing &&
    properties.some(({ kind }, index) => !isLiveness(kind) && isViolated(index));
  const { states = Infinity, depth } = trial.options.limits;
  const isLimited =
    trial.options.strategy === 'random' ||
    (found.stopped === 'states'
      ? states < oracle.unreduced.states
      : found.stopped === 'depth' && depth !== undefined);
  // A wrong step can leave all counts intact, for example if it mirrors the right one.
  for (const path of found.samples?.slice(0, 4) ?? []) oracle.replay(path);
  return [
    found.failure && `a function threw: ${found.failure.error.message}`,
    found.asymmetry && `the symmetry was rejected: ${found.asymmetry}`,
    !(found.complete || hasEnough || isLimited) && `the search ended early: ${found.stopped}`,
    ...(found.complete ? wrongCounts(trial, found, oracle) : []),
    ...(hasEnough ? [] : missedByWalks(trial, found, oracle)),
    ...properties.map((property, index) => {
      const wrong = wrongDecision(trial, property, found.decisions[index]!, found.complete, oracle);
      return wrong && `${property.kind} "${property.name}" ${wrong}`;
    }),
  ].filter((difference) => typeof difference === 'string');
}

/** Walks of one step must decide whatever a first step decides, except a deadlock after it. */
function missedByWalks({ configuration, options }: Trial, found: Exploration, oracle: Oracle) {
  if (options.strategy !== 'random' || options.limits.depth !== 1) return [];
  return configuration.properties
    .filter(({ name, kind }, index) => {
      const { distance = Infinity } = oracle.verdicts.get(name)!;
      return kind !== 'deadlock-free' && distance <= 1 && found.decisions[index]?.kind !== 'found';
    })
    .map(({ name, kind }) => `${kind} "${name}" was missed by random walks`);
}

function wrongCounts(
  { configuration, options }: Trial,
  found: Exploration,
  oracle: Oracle,
): readonly string[] {
  const expected = found.symmetry ? oracle.reduced : oracle.unreduced;
  const taken = new Map(found.actions.map(({ name, taken }) => [name, taken]));
  const counts: [name: string, found: number | undefined, expected: number | undefined][] = [
    ['states', found.states, expected.states],
    ['transitions', found.transitions, expected.transitions],
  ];
  if (found.symmetry)
    counts.push(['unreduced states', found.symmetry.unreduced, oracle.unreduced.states]);
  if (options.strategy === 'bfs') counts.push(['depth', found.depth, expected.depth]);
  for (const [index, { name }] of configuration.bounds.entries())
    counts.push([
      `transitions pruned by ${name}`,
      found.prunedCounts[index],
      expected.prunedCounts[index],
    ]);
  for (const name of new Set([...taken.keys(), ...expected.actionCounts.keys()]))
    counts.push([
      `transitions of ${name}`,
      taken.get(name) ?? 0,
      expected.actionCounts.get(name) ?? 0,
    ]);
  return counts
    .filter(([, one, other]) => one !== other)
    .map(([name, one, other]) => `${name}: ${one} instead of ${other}`);
}

function wrongDecision(
  { options }: Trial,
  property: Property<Subject>,
  decision: EngineDecision,
  isComplete: boolean,
  oracle: Oracle,
): string | undefined {
  const { kind, distance } = oracle.verdicts.get(property.name)!;
  if (!isComplete && decision.kind === 'undecided') return undefined;
  if (!isComplete && decision.kind === 'nothing') return 'is decided by an incomplete search';
  if (decision.kind !== kind) return `has the decision "${decision.kind}" instead of "${kind}"`;
  if (decision.kind !== 'found') return undefined;
  if (!oracle.confirms(property, decision.path)) return 'has a path that does not decide it';
  const { length } = decision.path.steps;
  const isShortest = options.strategy !== 'bfs' || length === (distance ?? length);
  return isShortest ? undefined : `has a path of ${length} steps instead of ${distance}`;
}
