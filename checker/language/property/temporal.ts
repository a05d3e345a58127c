/** Implements `formula`, the API for liveness properties in linear temporal logic. */

import { ModelError } from '../errors.ts';
import type { ModelInstance } from '../model/instance.ts';
import type { Subject } from '../model/subject.ts';
import { unknownName } from '../suggestions.ts';
import {
  a,
  aFunction,
  aString,
  isObject,
  type Validator,
  validateArguments,
} from '../validators.ts';
import type { ProcessId } from '../values/process-id.ts';
import { type Verdict, withVerdictCheck } from './because.ts';
import { type Formula, negate, type StateAtom } from './formula.ts';
import { fairnessOf, type LivenessOptions, type ParameterisedProperty } from './property.ts';

/** An operand of a formula: the result of an operator, or a function of the state. */
type Part<S extends Subject> = Formula | ((view: S['view'], world: S['world']) => Verdict);

/** A function of the states before and after a step. */
type OfStep<S extends Subject> = (before: S['view'], after: S['view']) => Verdict;

/** The operators of a temporal formula. Each describes an execution from some state on. */
interface Words<S extends Subject> {
  /** True now and in all later states. */
  readonly always: (part: Part<S>) => Formula;
  /** True now or in some later state. */
  readonly eventually: (part: Part<S>) => Formula;
  readonly not: (part: Part<S>) => Formula;
  readonly and: (...parts: readonly Part<S>[]) => Formula;
  readonly or: (...parts: readonly Part<S>[]) => Formula;
  readonly implies: (premise: Part<S>, conclusion: Part<S>) => Formula;
  /** True of each later step that changes the state: `[][A]_vars` in TLA+. */
  readonly everyStep: (is: OfStep<S>) => Formula;
  /** True of some later step that changes the state: `<><<A>>_vars` in TLA+. */
  readonly someStep: (is: OfStep<S>) => Formula;
  /** The processes of a role. */
  readonly all: (role: keyof S['locals'] & string) => readonly ProcessId[];
}

/**
 * Declares that a temporal formula is true of every fair execution, from its initial state on:
 *
 * ```ts
 * formula('if it rests again and again, it ends', ({ always, eventually, implies }) =>
 *   implies(always(eventually(({ at }) => at === 'rest')), eventually(({ at }) => at === 'end')))
 * ```
 *
 * @param build receives the operators, and returns the formula
 */
export const formula = <S extends Subject>(
  name: string,
  build: (words: Words<S>) => Part<S>,
  assuming: LivenessOptions = {},
): ParameterisedProperty<S, unknown> => {
  validateArguments(
    `formula ${JSON.stringify(name) ?? ''}`,
    { name: aString, build: aFunction },
    { name, build },
  );
  const fairness = fairnessOf('formula', name, assuming);
  return {
    kind: 'formula',
    name,
    at: (_, model) => {
      const built = build(wordsFor(model));
      validateArguments('formula', { result: PART }, { result: built });
      return { kind: 'formula', name, predicate: { over: 'run', formula: made(built) }, fairness };
    },
  };
};

const PART: Validator = a(
  'a function of the state, or created with always, eventually or another temporal operator',
  (value) => typeof value === 'function' || (isObject(value) && 'is' in value),
);

/** The predicate of each function, so that a function is one predicate wherever it occurs. */
const known = new WeakMap<object, StateAtom>();

/** Erases the types of a model: a spec only accepts formulas about its own model. */
function made<S extends Subject>(part: Part<S>): Formula {
  if (typeof part !== 'function') return part;
  const holds = withVerdictCheck(part) as Erased;
  const predicate = known.get(part) ?? { over: 'state', name: part.name, holds };
  known.set(part, predicate);
  return { is: 'now', predicate, wanted: true };
}

type Erased = (one: unknown, other: unknown) => Verdict;

function wordsFor<S extends Subject>(model: ModelInstance): Words<S> {
  const partsOf = (word: string, parts: readonly Part<S>[]): readonly Formula[] => {
    for (const part of parts) validateArguments(word, { part: PART }, { part });
    return parts.map(made);
  };
  const partOf = (word: string, part: Part<S>): Formula => partsOf(word, [part])[0]!;
  const ofStep = (word: string, is: OfStep<S>) => {
    validateArguments(word, { is: aFunction }, { is });
    const holds = withVerdictCheck(is) as Erased;
    return { predicate: { over: 'states', name: is.name, holds }, wanted: true } as const;
  };
  return {
    always: (part) => ({ is: 'always', of: partOf('always', part) }),
    eventually: (part) => ({ is: 'eventually', of: partOf('eventually', part) }),
    not: (part) => negate(partOf('not', part)),
    and: (...parts) => ({ is: 'and', of: partsOf('and', parts) }),
    or: (...parts) => ({ is: 'or', of: partsOf('or', parts) }),
    implies: (premise, conclusion) => ({
      is: 'or',
      of: [negate(partOf('implies', premise)), partOf('implies', conclusion)],
    }),
    everyStep: (is) => ({ is: 'every step', ...ofStep('everyStep', is) }),
    someStep: (is) => ({ is: 'some step', ...ofStep('someStep', is) }),
    all: (role) => processesOf(model, role),
  };
}

function processesOf(model: ModelInstance, role: string): readonly ProcessId[] {
  const roles = Object.keys(model.roles);
  if (!roles.includes(role)) throw new ModelError(unknownName('role', role, roles));
  return model.processes.filter(({ roleName }) => roleName === role).map(({ id }) => id);
}
