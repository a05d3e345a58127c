/**
 * Implements the `keeps` option of `refines`: turns the fairness conditions of the abstract system into a temporal formula on the model.
 */

import { type Fairness, type FairTerm, termName } from '../../language/property/fairness.ts';
import type { Formula, StateAtom, StepAtom } from '../../language/property/formula.ts';
import type { Refinement } from '../../language/property/property.ts';
import { stringifyJson } from '../../language/values/canonical.ts';
import {
  abstractJson,
  enabledAbstractSteps,
  type MappingInput,
} from '../semantics/abstract-step.ts';
import { FairTerms } from '../semantics/fairness-class.ts';
import { transitionOf } from '../semantics/state-machine.ts';
import type { Transition } from '../semantics/transition.ts';

/** A fairness class of abstract transitions, with a name for reports. */
interface AbstractClass {
  readonly name: string;
  readonly includes: (transition: Transition) => boolean;
}

/**
 * The formula that an execution satisfies exactly if the abstract execution to which it is mapped is fair. For a class A this is, in TLA+
 * notation, `[]<>~ENABLED <<A>>_v \/ []<><<A>>_v` for weak fairness and `<>[]~ENABLED <<A>>_v \/ []<><<A>>_v` for strong.
 */
export function abstractFairnessFormula(
  refinement: Refinement,
  fairness: readonly Fairness[],
): Formula {
  const terms = new FairTerms(refinement.abstract);
  const actions = refinement.abstract.actions.map(transitionOf);
  const conjuncts = fairness.flatMap(({ strength, terms: assumedTerms }) =>
    assumedTerms
      .flatMap((term) => fairnessClasses(term, terms, actions))
      .map((fairClass) => fairnessFormula(refinement, fairClass, strength)),
  );
  return { operator: 'and', operands: conjuncts };
}

function fairnessClasses(
  term: FairTerm,
  terms: FairTerms,
  actions: readonly Transition[],
): readonly AbstractClass[] {
  const found = actions.flatMap((action) => terms.classOf(term, action) ?? []);
  const labelsByKey = new Map(found.map(({ key, label }) => [key, label]));
  return Array.from(labelsByKey, ([key, label]) => ({
    name: `${termName(term)} ${label}`.trim(),
    includes: (transition) => terms.classOf(term, transition)?.key === key,
  }));
}

function fairnessFormula(
  refinement: Refinement,
  { name, includes }: AbstractClass,
  strength: Fairness['strength'],
): Formula {
  /** The abstract states to which the class leads from the one that a state is mapped to. */
  const successors = (state: MappingInput): readonly string[] => {
    const current = stringifyJson(abstractJson(refinement, state));
    return enabledAbstractSteps(refinement, state)
      .filter(({ transition }) => includes(transition))
      .map(({ target }) => stringifyJson(target))
      .filter((target) => target !== current);
  };
  const isEnabled: StateAtom = {
    type: 'state',
    name: `${name} is possible`,
    holds: (view, world) => successors({ view, world }).length > 0,
  };
  const isTaken: StepAtom = {
    type: 'transition',
    name,
    holds: (before, after, worldBefore, worldAfter) =>
      successors({ view: before, world: worldBefore }).includes(
        stringifyJson(abstractJson(refinement, { view: after, world: worldAfter })),
      ),
  };
  const [outer, inner] =
    strength === 'weak' ? (['always', 'eventually'] as const) : (['eventually', 'always'] as const);
  return {
    operator: 'or',
    operands: [
      {
        operator: outer,
        operand: {
          operator: inner,
          operand: { operator: 'atom', predicate: isEnabled, expected: false },
        },
      },
      {
        operator: 'always',
        operand: { operator: 'some step', predicate: isTaken, expected: true },
      },
    ],
  };
}
