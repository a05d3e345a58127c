/** Random properties about all, one or two of the symmetric processes of a model. */

import {
  alwaysEventually,
  eventually,
  eventuallyAlways,
  formula,
  invariant,
  leadsTo,
  type ProcessId,
  reachable,
  strong,
  weak,
} from '../../../../checker/index.ts';
import type { Subject } from '../../../../checker/language/model/subject.ts';
import type { Fairness, FairTerm } from '../../../../checker/language/property/fairness.ts';
import type { StatePredicate } from '../../../../checker/language/property/property.ts';
import type { Properties } from '../properties.ts';
import type { RandomSource } from '../random-source.ts';

/** A condition on a state and two different processes. */
export type Relation<View> = (state: View, self: ProcessId, other: ProcessId) => boolean;

export interface SymmetricModel<S extends Subject> {
  readonly ids: readonly ProcessId[];
  readonly relation: () => Relation<S['view']>;
  /** Draws groups of terms. Each group is left out, or is weakly or strongly fair as a whole. */
  readonly terms: () => readonly (FairTerm | readonly FairTerm[])[];
  /** False with rising numbers, which rule out predicates over steps. */
  readonly allowsSteps: boolean;
}

export function fairnessOf(
  { oneIn, pick }: RandomSource,
  groups: readonly (FairTerm | readonly FairTerm[])[],
): readonly Fairness[] {
  const strengths = pick([weak], [weak], [strong], [weak, strong]);
  return groups.filter(() => !oneIn(8)).map((terms) => pick(...strengths)(...[terms].flat()));
}

export const builtInProperty = <S extends Subject>(
  { below }: RandomSource,
  name: string,
  [trigger, goal]: readonly [StatePredicate<S>, StatePredicate<S>],
  options: { readonly fairness: readonly Fairness[]; readonly probability?: 1 },
) =>
  [eventually, alwaysEventually, eventuallyAlways][below(4)]?.<S>(name, goal, options) ??
  leadsTo<S>(name, trigger, goal, options);

/** Ways to turn a relation into a condition on the state. Few name two processes, because those only test the search without symmetry. */
function bindingsOf<View>({ oneIn, pick }: RandomSource, ids: readonly ProcessId[]) {
  const othersOf = (id: ProcessId) => ids.filter((other) => other !== id);
  const forOne = (holds: Relation<View>, id: ProcessId) => (state: View) =>
    othersOf(id).some((other) => holds(state, id, other));
  const one = pick(...ids);
  const two = pick(...othersOf(one));
  const kind = oneIn(60) ? 'two' : pick('some', 'one', 'one');
  const bind = (holds: Relation<View>) => (state: View) =>
    kind === 'two'
      ? holds(state, one, two)
      : (kind === 'one' ? [one] : ids).some((id) => forOne(holds, id)(state));
  return { forOne, bind };
}

/** A built-in liveness property, or a formula that may be a conjunction over all processes. */
export function livenessProperty<S extends Subject>(
  random: RandomSource,
  name: string,
  { ids, relation, terms, allowsSteps }: SymmetricModel<S>,
): Properties<S>[number] {
  type Condition = (state: S['view']) => boolean;
  const fairness = fairnessOf(random, terms());
  const [first, second] = [relation(), relation()];
  const { forOne, bind } = bindingsOf<S['view']>(random, ids);
  if (!random.oneIn(3))
    return builtInProperty<S>(random, name, [bind(first), bind(second)], { fairness });
  const [shape, isFamily] = [random.below(allowsSteps ? 5 : 3), random.oneIn(2)];
  return formula<S>(
    name,
    ({ always, eventually, implies, and, or, someStep, everyStep }) => {
      const build = (p: Condition, q: Condition) =>
        [
          () => always(implies(p, eventually(q))),
          () => implies(always(eventually(p)), always(eventually(q))),
          () => or(eventually(always(p)), always(eventually(q))),
          () => always(someStep((before, after) => p(before) !== p(after))),
          () => eventually(everyStep((before, after) => !p(before) || q(after))),
        ][shape]!();
      return isFamily
        ? and(...ids.map((id) => build(forOne(first, id), forOne(second, id))))
        : build(bind(first), bind(second));
    },
    { fairness },
  );
}

/** An invariant or a witness, which may name processes too. */
export function safetyProperty<S extends Subject>(
  random: RandomSource,
  { ids, relation }: SymmetricModel<S>,
): Properties<S>[number] {
  const [first, second] = [relation(), relation()].map((holds) =>
    bindingsOf<S['view']>(random, ids).bind(holds),
  );
  return random.oneIn(2)
    ? invariant<S>('safety', (state) => first!(state) || second!(state))
    : reachable<S>('safety', (state) => first!(state) && !second!(state));
}
