// Like `../pruned-targets.ts`, but with invariants over two processes, which a covering search evaluates on products and pairs.

import { eachPair, invariant } from '../../../../checker/index.ts';
import { adversaryOf } from '../../../../checker/language/model/adversary/definition.ts';
import type { ProtocolSubject } from '../../../../checker/language/model/subject.ts';
import type { Configuration } from '../../../../checker/language/spec/configuration.ts';
import { transitionSystemOf } from '../../../../checker/search/semantics/configured-system.ts';
import { findViolation } from '../../../../checker/search/semantics/evaluate-predicate.ts';
import { shapeOf } from '../pruned-targets.ts';
import { type RandomSource, times } from '../random-source.ts';
import type { Unreduced } from './unreduced.ts';

type Subject = ProtocolSubject<Record<string, unknown>, unknown>;

/**
 * Adds invariants that forbid the local states of two processes, some only with one history. Half of them take these from one target, and
 * the others mix two targets, so that a search that combines too freely invents a violation.
 */
export function withPrunedInvariants(
  configuration: Configuration,
  expected: Unreduced,
  { below, oneIn, pick }: RandomSource,
): readonly [Configuration, Unreduced] {
  const { model } = configuration;
  const { cores, prunedTargets } = expected;
  if (prunedTargets.length === 0) return [configuration, expected];
  const roles = model.processes.flatMap(({ roleName }) =>
    roleName === adversaryOf(model)?.name ? [] : roleName,
  );
  const invariants = times(4, (index) => {
    const one = prunedTargets[below(prunedTargets.length)]!;
    const other = pick(one, prunedTargets[below(prunedTargets.length)]!);
    const [first, second] = [below(roles.length), below(roles.length)];
    const [ofFirst, ofSecond] = [one.processes[first]!, other.processes[second]!].map(({ local }) =>
      shapeOf(local),
    );
    const readsHistory = oneIn(2);
    const isAllowed = (a: unknown, b: unknown, world: { readonly history: unknown }) =>
      shapeOf(a) !== ofFirst ||
      shapeOf(b) !== ofSecond ||
      (readsHistory && shapeOf(world.history) !== shapeOf(one.history));
    return invariant<Subject>(
      `beyond ${index}`,
      first !== second && roles[first] === roles[second]
        ? eachPair(roles[first]!, (a, b, about) => isAllowed(a, b, about.world))
        : (state, world) =>
            state[roles[first]!]!.every((a) =>
              state[roles[second]!]!.every((b) => isAllowed(a, b, world)),
            ),
    );
  });
  const system = transitionSystemOf(configuration);
  const violatedIn = (states: Unreduced['cores']) =>
    invariants.flatMap(({ name, predicate }) =>
      states.some((state) => findViolation(predicate, { state: system.view(state) }) !== undefined)
        ? name
        : [],
    );
  // The types of the model are erased, as in any configuration.
  const properties = [...configuration.properties, ...invariants] as Configuration['properties'];
  const decidedWithin = new Set([...expected.decidedWithin, ...violatedIn(cores)]);
  const decided = new Set([...expected.decided, ...decidedWithin, ...violatedIn(prunedTargets)]);
  return [
    { ...configuration, properties },
    { ...expected, decided, decidedWithin },
  ];
}
