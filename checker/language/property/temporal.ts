/** Implements `formula`, the API for liveness properties in linear temporal logic. */

import { Declaration } from '../findings/declaration.ts';
import type { ModelInstance } from '../model/instance.ts';
import type { Subject } from '../model/subject.ts';
import { requireKnown } from '../suggestions.ts';
import {
  a,
  aFunction,
  aString,
  isObject,
  type Validator,
  validateArguments,
} from '../validators.ts';
import type { ProcessId } from '../values/process-id.ts';
import { type Verdict, withResultCheck } from './because.ts';
import { type Formula, negate, type StateAtom } from './formula.ts';
import { fairnessOf, type LivenessOptions, type ParameterisedProperty } from './property.ts';

/** An operand of a formula: the result of an operator, or a function of the state. */
type Operand<S extends Subject> = Formula | ((state: S['view'], world: S['world']) => Verdict);

/** A function of the states before and after a step. */
type StepPredicate<S extends Subject> = (before: S['view'], after: S['view']) => Verdict;

/** The operators of a temporal formula. Each describes an execution from some state on. */
interface Operators<S extends Subject> {
  /** True now and in all later states. */
  readonly always: (operand: Operand<S>) => Formula;
  /** True now or in some later state. */
  readonly eventually: (operand: Operand<S>) => Formula;
  readonly not: (operand: Operand<S>) => Formula;
  readonly and: (...operands: readonly Operand<S>[]) => Formula;
  readonly or: (...operands: readonly Operand<S>[]) => Formula;
  readonly implies: (premise: Operand<S>, conclusion: Operand<S>) => Formula;
  /** True of each later step that changes the state: `[][A]_vars` in TLA+. */
  readonly everyStep: (is: StepPredicate<S>) => Formula;
  /** True of some later step that changes the state: `<><<A>>_vars` in TLA+. */
  readonly someStep: (is: StepPredicate<S>) => Formula;
  /** The processes of a role. */
  readonly all: (role: keyof S['locals'] & string) => readonly ProcessId[];
}

/**
 * Requires a formula of linear temporal logic to be true of every fair execution.
 *
 * ```ts
 * formula('if it rests again and again, it ends', ({ always, eventually, implies }) =>
 *   implies(always(eventually(({ at }) => at === 'rest')), eventually(({ at }) => at === 'end')))
 * ```
 *
 * @param name the name of the property in reports and variants
 * @param build receives the operators, and returns the formula. An operand is another formula, or a function of the state and the world.
 * @param options `fairness` is the result of `weak` or `strong`, or an array of them. Without it, an execution may stop anywhere.
 */
export const formula = <S extends Subject>(
  name: string,
  build: (operators: Operators<S>) => Operand<S>,
  options: LivenessOptions = {},
): ParameterisedProperty<S, unknown> => {
  const expected = { name: aString, build: aFunction };
  validateArguments(`formula ${JSON.stringify(name) ?? ''}`, expected, { name, build });
  const fairness = fairnessOf('formula', name, options);
  const declaration = new Declaration();
  return {
    kind: 'formula',
    name,
    withParameters: (_, model) => {
      const result = build(createOperators(model));
      validateArguments('formula', { result: OPERAND }, { result });
      const predicate = { type: 'formula', formula: toFormula(result) } as const;
      return { kind: 'formula', name, predicate, fairness, declaration };
    },
  };
};

const OPERAND: Validator = a(
  'a function of the state, or created with always, eventually or another temporal operator',
  (value) => typeof value === 'function' || (isObject(value) && 'operator' in value),
);

/** The atomic proposition for each function, so that a function is the same one wherever it occurs. */
const atoms = new WeakMap<object, StateAtom>();

/** A function becomes an atom that must be true in the current state. The model's types are erased: a spec has only one model. */
function toFormula<S extends Subject>(operand: Operand<S>): Formula {
  if (typeof operand !== 'function') return operand;
  const holds = withResultCheck(operand) as ErasedPredicate;
  const predicate = atoms.get(operand) ?? { type: 'state', name: operand.name, holds };
  atoms.set(operand, predicate);
  return { operator: 'atom', predicate, expected: true };
}

type ErasedPredicate = (one: unknown, other: unknown) => Verdict;

function createOperators<S extends Subject>(model: ModelInstance): Operators<S> {
  const toFormulas = (operator: string, operands: readonly Operand<S>[]): readonly Formula[] => {
    for (const operand of operands)
      validateArguments(operator, { part: OPERAND }, { part: operand });
    return operands.map(toFormula);
  };
  const toOperand = (operator: string, operand: Operand<S>): Formula =>
    toFormulas(operator, [operand])[0]!;
  const toStepAtom = (operator: string, is: StepPredicate<S>) => {
    validateArguments(operator, { is: aFunction }, { is });
    const holds = withResultCheck(is) as ErasedPredicate;
    return { predicate: { type: 'transition', name: is.name, holds }, expected: true } as const;
  };
  return {
    always: (operand) => ({ operator: 'always', operand: toOperand('always', operand) }),
    eventually: (operand) => ({
      operator: 'eventually',
      operand: toOperand('eventually', operand),
    }),
    not: (operand) => negate(toOperand('not', operand)),
    and: (...operands) => ({ operator: 'and', operands: toFormulas('and', operands) }),
    or: (...operands) => ({ operator: 'or', operands: toFormulas('or', operands) }),
    implies: (premise, conclusion) => ({
      operator: 'or',
      operands: [negate(toOperand('implies', premise)), toOperand('implies', conclusion)],
    }),
    everyStep: (is) => ({ operator: 'every step', ...toStepAtom('everyStep', is) }),
    someStep: (is) => ({ operator: 'some step', ...toStepAtom('someStep', is) }),
    all: (role) => processesOf(model, role),
  };
}

function processesOf(model: ModelInstance, role: string): readonly ProcessId[] {
  requireKnown('role', [role], Object.keys(model.roles));
  return model.processes.filter(({ roleName }) => roleName === role).map(({ id }) => id);
}
