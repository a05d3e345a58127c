/**
 * Evaluates a temporal formula directly on a lasso. This confirms a counterexample independently of the automaton that found it, and
 * explains which subformula fails.
 */

import { getOrCreate } from '../../language/collections.ts';
import { Because } from '../../language/property/because.ts';
import {
  type Formula,
  formatFormula,
  negate,
  predicatesIn,
} from '../../language/property/formula.ts';
import { casesOf, type PredicateCase } from '../semantics/evaluate-predicate.ts';
import type { StateView } from '../semantics/state-view.ts';
import { describePosition, describeSince } from './liveness-on-lasso.ts';

/** An infinite execution: a prefix followed by a cycle. */
interface LassoView {
  /** The states of the prefix and of one iteration of the cycle. The last is followed by the state at index `loop`. */
  readonly states: readonly StateView[];
  readonly loop: number;
  /** For each state whether the step from it changes the state. */
  readonly changes: readonly boolean[];
}

/** Explains which subformula is false on a lasso, and where. Returns undefined if the formula is true. */
export function explainFormulaViolation(formula: Formula, lasso: LassoView): string | undefined {
  const evaluator = new FormulaEvaluator(formula, lasso);
  return evaluator.isTrue(formula, 0) ? undefined : evaluator.explainFailure(formula, 0);
}

type Temporal = Formula & {
  readonly operator: 'every step' | 'some step' | 'always' | 'eventually';
};

type Atom = Extract<Formula, { readonly predicate: unknown }>;

type NamedPredicate = ReturnType<typeof predicatesIn>[number];

/** Evaluates subformulas in the states of a lasso, by the definition of each operator. */
class FormulaEvaluator {
  readonly #lasso: LassoView;
  readonly #predicates: readonly NamedPredicate[];
  readonly #cases = new Map<string, PredicateCase | undefined>();
  /** Memoises the truth value of each subformula at each position. */
  readonly #truth = new Map<Formula, boolean[]>();
  /** For each temporal operator, a range [from, to) of states that do not decide it. Skipping it keeps nested operators linear. */
  readonly #scanned = new Map<Formula, { readonly from: number; readonly to: number }>();

  constructor(formula: Formula, lasso: LassoView) {
    this.#lasso = lasso;
    this.#predicates = predicatesIn(formula);
  }

  /** Whether a subformula is true from a state on. */
  isTrue(subformula: Formula, position: number): boolean {
    const cached = getOrCreate(this.#truth, subformula, () => []);
    cached[position] ??= this.#evaluate(subformula, position);
    return cached[position];
  }

  #evaluate(subformula: Formula, position: number): boolean {
    switch (subformula.operator) {
      case 'atom':
        return this.#atomHolds(subformula, position);
      case 'every step':
      case 'always':
        return this.#firstDecisive(subformula, position) === undefined;
      case 'some step':
      case 'eventually':
        return this.#firstDecisive(subformula, position) !== undefined;
      case 'and':
        return subformula.operands.every((operand) => this.isTrue(operand, position));
      case 'or':
        return subformula.operands.some((operand) => this.isTrue(operand, position));
    }
  }

  /** Why a subformula is false from a state on. */
  explainFailure(subformula: Formula, position: number): string {
    switch (subformula.operator) {
      case 'atom':
        return `${this.#format(negate(subformula))}${this.#detail(subformula, position)}`;
      case 'every step':
        return `${this.#nameOf(subformula.predicate)} is ${!subformula.expected} for step ${(this.#firstDecisive(subformula, position) ?? position) + 1}`;
      case 'some step':
        return `${describeSince(position)}, there is no step for which ${this.#nameOf(subformula.predicate)} is ${subformula.expected}`;
      case 'always':
        return this.explainFailure(
          subformula.operand,
          this.#firstDecisive(subformula, position) ?? position,
        );
      case 'eventually': {
        const positionInCycle = Math.max(position, this.#lasso.loop);
        const summary = `${describeSince(position)}, it is never true that ${this.#format(subformula.operand)}`;
        return subformula.operand.operator === 'atom'
          ? `${summary}${this.#detail(subformula.operand, positionInCycle)}`
          : `${summary}: ${this.explainFailure(subformula.operand, positionInCycle)}`;
      }
      case 'and':
        return this.explainFailure(
          subformula.operands.find((operand) => !this.isTrue(operand, position)) ?? subformula,
          position,
        );
      case 'or': {
        const last = subformula.operands.at(-1);
        if (last === undefined) return 'an empty disjunction is always false';
        // The premise of the implication is true, and its conclusion fails.
        const others = subformula.operands
          .slice(0, -1)
          .map((operand) => this.#format(negate(operand)));
        const concession = others.length === 0 ? '' : `although ${others.join(' and ')}, `;
        return `${concession}${this.explainFailure(last, position)}`;
      }
    }
  }

  /** Says when a predicate has the wrong value, with the author's reason (a `Because`) or else the state that it reads. */
  #detail(subformula: Extract<Formula, { readonly operator: 'atom' }>, position: number): string {
    const found = this.#caseAt(subformula, position);
    const reason = found?.verdict instanceof Because ? found.verdict.reason : found?.detail;
    return ` (${describePosition(position)}: ${reason})`;
  }

  /**
   * The first state that the execution visits from `position` on and that decides a temporal operator: a counterexample for `always`, and
   * so on.
   */
  #firstDecisive(subformula: Temporal, position: number): number | undefined {
    const { states, loop } = this.#lasso;
    const from = Math.min(position, loop);
    const cached = this.#scanned.get(subformula);
    let to = cached !== undefined && cached.from <= from ? Math.max(from, cached.to) : from;
    while (to < states.length && !this.#decides(subformula, to)) to++;
    this.#scanned.set(subformula, { from, to });
    return to < states.length ? to : undefined;
  }

  #decides(subformula: Temporal, position: number): boolean {
    switch (subformula.operator) {
      case 'every step':
        return this.#lasso.changes[position] === true && !this.#atomHolds(subformula, position);
      case 'some step':
        return this.#lasso.changes[position] === true && this.#atomHolds(subformula, position);
      case 'always':
        return !this.isTrue(subformula.operand, position);
      case 'eventually':
        return this.isTrue(subformula.operand, position);
    }
  }

  #atomHolds(subformula: Atom, position: number): boolean {
    return (this.#caseAt(subformula, position)?.verdict === true) === subformula.expected;
  }

  /** Evaluates a predicate on a state, or on the step from it. */
  #caseAt({ predicate }: Atom, position: number) {
    const { states, loop } = this.#lasso;
    const key = `${this.#predicates.indexOf(predicate)} ${position}`;
    if (!this.#cases.has(key)) {
      const current = states[position]!;
      const next = states[position + 1] ?? states[loop]!;
      const input =
        predicate.type === 'state' ? { state: current } : { state: next, before: current };
      const [found] = casesOf(predicate, input);
      this.#cases.set(key, found);
    }
    return this.#cases.get(key);
  }

  #format(subformula: Formula): string {
    return formatFormula(subformula, (predicate) => this.#nameOf(predicate));
  }

  /** The name of a predicate. One without a unique name is called `P1`, `P2` and so on, by its position in the formula. */
  #nameOf(predicate: NamedPredicate): string {
    const isUnique = this.#predicates.filter(({ name }) => name === predicate.name).length === 1;
    return isUnique && predicate.name !== ''
      ? predicate.name
      : `P${this.#predicates.indexOf(predicate) + 1}`;
  }
}
