import {
  alwaysEventually,
  deadlockFree,
  eventually,
  eventuallyAlways,
  formula,
  invariant,
  leadsTo,
  reachable,
  reachableStep,
  type Spec,
  stepInvariant,
  strong,
  weak,
} from '../../../checker/index.ts';
import type { Subject } from '../../../checker/language/model/subject.ts';
import type { FairTerm } from '../../../checker/language/property/fairness.ts';
import type {
  DeclaredProperty,
  StatePredicate,
} from '../../../checker/language/property/property.ts';
import { allOf, type Condition, not, type RandomSource, times } from './random-source.ts';

export type Properties<S extends Subject> = readonly DeclaredProperty<S, unknown>[];

/** A random model with its bounds and its environment, for which a family draws properties. */
export interface TinyModel<S extends Subject> {
  /** Draws a simple condition on a state and its world. */
  readonly atom: () => Condition<S['view'], S['world']>;
  /** Draws a simple condition on a state alone. */
  readonly stateAtom: () => (state: S['view']) => boolean;
  readonly specWith: (properties: Properties<S>) => Spec;
}

/** Invariants, witnesses, step properties and deadlock freedom. */
export const safetyProperties = <S extends Subject>(
  { below, pick }: RandomSource,
  { atom, stateAtom }: TinyModel<S>,
  count = 12,
): Properties<S> =>
  times(count, (index) => {
    const name = `safety ${index}`;
    const kind = below(9);
    if (kind < 6)
      return pick(
        () => invariant<S>(name, not(allOf(1 + below(3), atom))),
        () => reachable<S>(name, allOf(1 + below(3), atom)),
      )();
    if (kind === 6) return deadlockFree<S>(name, { final: not(allOf(1 + below(2), atom)) });
    const [from, to] = [allOf<S['view'], unknown>(1 + below(2), stateAtom), stateAtom()];
    const isStep = (before: S['view'], after: S['view']) => from(before, undefined) && to(after);
    return kind === 7 ? stepInvariant<S>(name, not(isStep)) : reachableStep<S>(name, isStep);
  });

/** The name of the temporal formula that says the same as a liveness property, and so shares its oracle. */
export const formulaName = (name: string): string => `${name} as a formula`;

/**
 * Liveness properties with weak and strong fairness. Some come with an equivalent formula.
 * @param terms the transitions for which fairness may be assumed
 * @param overProcesses draws a predicate over each process or pair
 */
export const livenessProperties = <S extends Subject>(
  random: RandomSource,
  { atom }: TinyModel<S>,
  terms: readonly FairTerm[],
  overProcesses?: () => StatePredicate<S>,
): Properties<S> =>
  times(3 + random.below(3), (index): Properties<S> => {
    const name = `liveness ${index}`;
    const strengths = random.pick([weak], [strong], [weak, strong]);
    const fairness = terms
      .filter(() => !random.oneIn(6))
      .map((term) => random.pick(...strengths)(term));
    const kind = random.below(4);
    const declared = (trigger: StatePredicate<S>, goal: StatePredicate<S>) =>
      [eventually, alwaysEventually, eventuallyAlways][kind]?.<S>(name, goal, { fairness }) ??
      leadsTo<S>(name, trigger, goal, { fairness });
    const trigger = atom();
    if (overProcesses && random.oneIn(2)) return [declared(trigger, overProcesses())];
    const goal = random.oneIn(2) ? atom() : not(allOf(1 + random.below(2), atom));
    const asFormula = formula<S>(
      formulaName(name),
      ({ always, eventually, implies }) =>
        [eventually(goal), always(eventually(goal)), eventually(always(goal))][kind] ??
        always(implies(trigger, eventually(goal))),
      { fairness },
    );
    return random.oneIn(2) ? [declared(trigger, goal), asFormula] : [declared(trigger, goal)];
  }).flat();
