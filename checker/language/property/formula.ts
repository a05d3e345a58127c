/** The syntax tree of linear temporal logic formulas, which `temporal.ts` builds and the liveness search translates to an automaton. */

import type { Verdict } from './because.ts';

/** A predicate over a state, as part of a formula. */
export interface StateAtom {
  readonly over: 'state';
  /** The name of the function that the user wrote; empty if it has none. */
  readonly name: string;
  readonly holds: (view: unknown, world: unknown) => Verdict;
}

/** A predicate over a step that changes the state, as part of a formula. */
export interface StepAtom {
  readonly over: 'states';
  readonly name: string;
  readonly holds: (
    before: unknown,
    after: unknown,
    worldBefore: unknown,
    worldAfter: unknown,
  ) => Verdict;
}

/**
 * A temporal formula in negation normal form: only predicates are negated. Every formula is invariant under stuttering, because its parts
 * about steps ignore those that change nothing.
 */
export type Formula =
  /** The predicate has the truth value `wanted` in the current state. `is` is the tag of a node, and `of` its operands. */
  | { readonly is: 'now'; readonly predicate: StateAtom; readonly wanted: boolean }
  /** The predicate has the value `wanted` for each later step that changes the state: `[][A]_vars` in TLA+. */
  | { readonly is: 'every step'; readonly predicate: StepAtom; readonly wanted: boolean }
  /** The predicate has the value `wanted` for some later step that changes the state: `<><<A>>_vars`. */
  | { readonly is: 'some step'; readonly predicate: StepAtom; readonly wanted: boolean }
  | { readonly is: 'always' | 'eventually'; readonly of: Formula }
  | { readonly is: 'and' | 'or'; readonly of: readonly Formula[] };

const DUAL = {
  'every step': 'some step',
  'some step': 'every step',
  always: 'eventually',
  eventually: 'always',
  and: 'or',
  or: 'and',
} as const;

/** The formula that is true exactly when another is false. */
export function negate(formula: Formula): Formula {
  switch (formula.is) {
    case 'now':
      return { ...formula, wanted: !formula.wanted };
    case 'every step':
    case 'some step':
      return { ...formula, is: DUAL[formula.is], wanted: !formula.wanted };
    case 'always':
    case 'eventually':
      return { is: DUAL[formula.is], of: negate(formula.of) };
    case 'and':
    case 'or':
      return { is: DUAL[formula.is], of: formula.of.map(negate) };
  }
}

/** The predicates of a formula, each once, in the order in which they are written. */
export const predicatesIn = (formula: Formula): readonly (StateAtom | StepAtom)[] => [
  ...new Set(predicatesOf(formula)),
];

function predicatesOf(formula: Formula): readonly (StateAtom | StepAtom)[] {
  if ('predicate' in formula) return [formula.predicate];
  return 'is' in formula.of ? predicatesOf(formula.of) : formula.of.flatMap(predicatesOf);
}

/** Formats a formula, with a name for each predicate. */
export function formatFormula(
  formula: Formula,
  nameOf: (predicate: StateAtom | StepAtom) => string,
): string {
  if ('predicate' in formula) {
    const name = formula.wanted ? nameOf(formula.predicate) : `not ${nameOf(formula.predicate)}`;
    return formula.is === 'now' ? name : `${formula.is} (${name})`;
  }
  return 'is' in formula.of
    ? `${formula.is} ${formatFormula(formula.of, nameOf)}`
    : `(${formula.of.map((operand) => formatFormula(operand, nameOf)).join(` ${formula.is} `)})`;
}
