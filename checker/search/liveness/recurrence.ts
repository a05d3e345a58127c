/**
 * Recognises the `[]<>` and `<>[]` patterns that fairness conditions produce in a formula, so that its Büchi automaton stays small. In a
 * formula, `is` is the operator, `of` its operands, `now` a state predicate, and `some step` TLA+'s `<><<A>>_vars`.
 */

import type { Formula } from '../../language/property/formula.ts';

/** A predicate, by its index in `predicatesIn`, and the truth value that it must have. */
export interface Literal {
  readonly predicate: number;
  readonly wanted: boolean;
}

/** An atomic subformula. */
export type AtomicFormula = Extract<Formula, { readonly predicate: unknown }>;

/** A requirement that one of these literals holds infinitely often, in a state (`now`) or for a step (`some`). */
export interface Recurrence {
  readonly now: readonly Literal[];
  readonly some: readonly Literal[];
}

/** The recurrence that a formula expresses, if it has the form `[]<>P \/ []<><<A>>_vars`; otherwise undefined. */
export function recurrenceOf(
  formula: Formula,
  literal: (atom: AtomicFormula) => Literal,
): Recurrence | undefined {
  if (formula.is === 'or') {
    const parts = formula.of.map((disjunct) => recurrenceOf(disjunct, literal));
    if (!parts.every((part) => part !== undefined)) return undefined;
    return { now: parts.flatMap(({ now }) => now), some: parts.flatMap(({ some }) => some) };
  }
  if (formula.is !== 'always') return undefined;
  if (formula.of.is === 'some step') return { now: [], some: [literal(formula.of)] };
  const isState = formula.of.is === 'eventually' && formula.of.of.is === 'now';
  return isState ? { now: [literal(formula.of.of)], some: [] } : undefined;
}

/** Merges the conjuncts that must eventually hold forever: `<>[]P /\ <>[]Q` becomes `<>[](P /\ Q)`. */
export function mergePersistent(formula: Formula): Formula {
  switch (formula.is) {
    case 'always':
    case 'eventually':
      return { ...formula, of: mergePersistent(formula.of) };
    case 'or':
      return { ...formula, of: formula.of.map(mergePersistent) };
    case 'and': {
      const conjuncts = formula.of
        .map(mergePersistent)
        .flatMap((part) => (part.is === 'and' ? part.of : part));
      const persistent = conjuncts.flatMap((part) => persistentPart(part) ?? []);
      if (persistent.length < 2) return { is: 'and', of: conjuncts };
      const others = conjuncts.filter((part) => persistentPart(part) === undefined);
      const merged: Formula = { is: 'always', of: { is: 'and', of: persistent } };
      return { is: 'and', of: [{ is: 'eventually', of: merged }, ...others] };
    }
    default:
      return formula;
  }
}

/** Returns `P` for a formula `<>[]P`, and undefined for any other. */
const persistentPart = (formula: Formula): Formula | undefined =>
  formula.is === 'eventually' && formula.of.is === 'always' ? formula.of.of : undefined;
