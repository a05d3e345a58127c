/**
 * Evaluates a temporal formula directly on a lasso. This confirms a counterexample independently of the automaton that found it, and
 * explains which part of the formula fails.
 */

import { Because } from '../../language/property/because.ts';
import {
  type Formula,
  formatFormula,
  negate,
  predicatesIn,
} from '../../language/property/formula.ts';
import { casesOf, type PredicateCase } from '../semantics/evaluate-predicate.ts';
import type { StateView } from '../semantics/state-view.ts';
import { since, whenAt } from './liveness-on-run.ts';

/** An infinite execution: a prefix followed by a cycle. */
interface EndlessRun {
  /** The states of the prefix and of one iteration of the cycle. The last is followed by the state at index `loop`. */
  readonly states: readonly StateView[];
  readonly loop: number;
  /** For each state whether the step from it changes the state. */
  readonly changes: readonly boolean[];
}

/** Explains which part of a formula is false on a lasso, and where. Returns undefined if the formula is true. */
export function failureOf(formula: Formula, run: EndlessRun): string | undefined {
  const reading = new Reading(formula, run);
  return reading.isTrue(formula, 0) ? undefined : reading.failure(formula, 0);
}

type Temporal = Formula & { readonly is: 'every step' | 'some step' | 'always' | 'eventually' };

type Named = ReturnType<typeof predicatesIn>[number];

/** Evaluates subformulas in the states of a lasso, by the definition of each operator. */
class Reading {
  readonly #run: EndlessRun;
  readonly #predicates: readonly Named[];
  readonly #cases = new Map<string, PredicateCase | undefined>();
  /** Memoises the truth value of each subformula at each position. */
  readonly #truth = new Map<Formula, boolean[]>();
  /** For each temporal operator, a range [from, to) of states that do not decide it. Skipping it keeps nested operators linear. */
  readonly #scanned = new Map<Formula, { readonly from: number; readonly to: number }>();

  constructor(formula: Formula, run: EndlessRun) {
    this.#run = run;
    this.#predicates = predicatesIn(formula);
  }

  /** Whether a part is true from a state on. */
  isTrue(part: Formula, at: number): boolean {
    const known = this.#truth.get(part) ?? [];
    this.#truth.set(part, known);
    known[at] ??= this.#evaluated(part, at);
    return known[at];
  }

  #evaluated(part: Formula, at: number): boolean {
    switch (part.is) {
      case 'now':
        return (this.#caseAt(part, at)?.verdict === true) === part.wanted;
      case 'every step':
      case 'always':
        return this.#firstDecisive(part, at) === undefined;
      case 'some step':
      case 'eventually':
        return this.#firstDecisive(part, at) !== undefined;
      case 'and':
        return part.of.every((one) => this.isTrue(one, at));
      case 'or':
        return part.of.some((one) => this.isTrue(one, at));
    }
  }

  /** Why a part is false from a state on. */
  failure(part: Formula, at: number): string {
    switch (part.is) {
      case 'now':
        return `${this.#textOf(negate(part))}${this.#detail(part, at)}`;
      case 'every step':
        return `${this.#nameOf(part.predicate)} is ${!part.wanted} for step ${(this.#firstDecisive(part, at) ?? at) + 1}`;
      case 'some step':
        return `${since(at)}, there is no step for which ${this.#nameOf(part.predicate)} is ${part.wanted}`;
      case 'always':
        return this.failure(part.of, this.#firstDecisive(part, at) ?? at);
      case 'eventually': {
        const again = Math.max(at, this.#run.loop);
        const never = `${since(at)}, it is never true that ${this.#textOf(part.of)}`;
        return part.of.is === 'now'
          ? `${never}${this.#detail(part.of, again)}`
          : `${never}: ${this.failure(part.of, again)}`;
      }
      case 'and':
        return this.failure(part.of.find((one) => !this.isTrue(one, at)) ?? part, at);
      case 'or': {
        const last = part.of.at(-1);
        if (last === undefined) return 'an empty disjunction is always false';
        // The premise of the implication is true, and its conclusion fails.
        const others = part.of.slice(0, -1).map((one) => this.#textOf(negate(one)));
        const though = others.length === 0 ? '' : `although ${others.join(' and ')}, `;
        return `${though}${this.failure(last, at)}`;
      }
    }
  }

  /** Says when a predicate has the wrong value, with the author's reason or else the state that it reads. */
  #detail(part: Extract<Formula, { readonly is: 'now' }>, at: number): string {
    const found = this.#caseAt(part, at);
    const reason = found?.verdict instanceof Because ? found.verdict.reason : found?.detail;
    return ` (${whenAt(at)}: ${reason})`;
  }

  /** The first state that the run visits from `at` on and that decides a temporal operator: a counterexample for `always`, and so on. */
  #firstDecisive(part: Temporal, at: number): number | undefined {
    const { states, loop } = this.#run;
    const from = Math.min(at, loop);
    const known = this.#scanned.get(part);
    let to = known !== undefined && known.from <= from ? Math.max(from, known.to) : from;
    while (to < states.length && !this.#decides(part, to)) to++;
    this.#scanned.set(part, { from, to });
    return to < states.length ? to : undefined;
  }

  #decides(part: Temporal, at: number): boolean {
    switch (part.is) {
      case 'every step':
        return this.#run.changes[at] === true && !this.#isStep(part, at);
      case 'some step':
        return this.#run.changes[at] === true && this.#isStep(part, at);
      case 'always':
        return !this.isTrue(part.of, at);
      case 'eventually':
        return this.isTrue(part.of, at);
    }
  }

  #isStep(part: Extract<Formula, { readonly predicate: unknown }>, at: number): boolean {
    return (this.#caseAt(part, at)?.verdict === true) === part.wanted;
  }

  /** Evaluates a predicate on a state, or on the step from it. */
  #caseAt({ predicate }: Extract<Formula, { readonly predicate: unknown }>, at: number) {
    const { states, loop } = this.#run;
    const key = `${this.#predicates.indexOf(predicate)} ${at}`;
    if (!this.#cases.has(key)) {
      const here = states[at]!;
      const next = states[at + 1] ?? states[loop]!;
      const moment = predicate.over === 'state' ? { state: here } : { state: next, before: here };
      const [found] = casesOf(predicate, moment);
      this.#cases.set(key, found);
    }
    return this.#cases.get(key);
  }

  #textOf(part: Formula): string {
    return formatFormula(part, (one) => this.#nameOf(one));
  }

  /** The name of a predicate. One without a unique name is called `P1`, `P2` and so on, by its position in the formula. */
  #nameOf(predicate: Named): string {
    const isOwn = this.#predicates.filter(({ name }) => name === predicate.name).length === 1;
    return isOwn && predicate.name !== ''
      ? predicate.name
      : `P${this.#predicates.indexOf(predicate) + 1}`;
  }
}
