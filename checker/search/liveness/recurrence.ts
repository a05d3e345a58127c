/** Recognises the `[]<>` and `<>[]` patterns that fairness conditions produce in a formula, so that its Büchi automaton stays small. */

import type { Formula } from '../../language/property/formula.ts';

/** A predicate, by its index in `predicatesIn`, and the truth value that it must have. */
export interface Literal {
  readonly predicate: number;
  readonly expected: boolean;
}

/** An atomic subformula. */
export type AtomicFormula = Extract<Formula, { readonly predicate: unknown }>;

/** A requirement that one of these literals holds infinitely often, in a state or for a step that changes the state. */
export interface Recurrence {
  readonly stateLiterals: readonly Literal[];
  readonly changeLiterals: readonly Literal[];
}

/** The recurrence that a formula expresses, if it has the form `[]<>P \/ []<><<A>>_vars`; otherwise undefined. */
export function recurrenceOf(
  formula: Formula,
  literal: (atom: AtomicFormula) => Literal,
): Recurrence | undefined {
  if (formula.operator === 'or') {
    const recurrences = formula.operands.map((disjunct) => recurrenceOf(disjunct, literal));
    if (!recurrences.every((operand) => operand !== undefined)) return undefined;
    return {
      stateLiterals: recurrences.flatMap(({ stateLiterals }) => stateLiterals),
      changeLiterals: recurrences.flatMap(({ changeLiterals }) => changeLiterals),
    };
  }
  if (formula.operator !== 'always') return undefined;
  const { operand } = formula;
  if (operand.operator === 'some step')
    return { stateLiterals: [], changeLiterals: [literal(operand)] };
  if (operand.operator !== 'eventually' || operand.operand.operator !== 'atom') return undefined;
  return { stateLiterals: [literal(operand.operand)], changeLiterals: [] };
}

/** Merges the conjuncts that must eventually hold forever: `<>[]P /\ <>[]Q` becomes `<>[](P /\ Q)`. */
export function mergePersistent(formula: Formula): Formula {
  switch (formula.operator) {
    case 'always':
    case 'eventually':
      return { ...formula, operand: mergePersistent(formula.operand) };
    case 'or':
      return { ...formula, operands: formula.operands.map(mergePersistent) };
    case 'and': {
      const conjuncts = formula.operands
        .map(mergePersistent)
        .flatMap((operand) => (operand.operator === 'and' ? operand.operands : operand));
      const persistent = conjuncts.flatMap((operand) => persistentOperand(operand) ?? []);
      if (persistent.length < 2) return { operator: 'and', operands: conjuncts };
      const others = conjuncts.filter((operand) => persistentOperand(operand) === undefined);
      const merged: Formula = {
        operator: 'always',
        operand: { operator: 'and', operands: persistent },
      };
      return {
        operator: 'and',
        operands: [{ operator: 'eventually', operand: merged }, ...others],
      };
    }
    default:
      return formula;
  }
}

/** Returns `P` for a formula `<>[]P`, and undefined for any other. */
function persistentOperand(formula: Formula): Formula | undefined {
  if (formula.operator !== 'eventually') return undefined;
  return formula.operand.operator === 'always' ? formula.operand.operand : undefined;
}
