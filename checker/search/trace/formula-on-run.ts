import { Because } from '../../language/property/because.ts';
import {
  type Formula,
  formulaText,
  negated,
  predicatesIn,
} from '../../language/property/formula.ts';
import { type Case, casesOf } from '../semantics/judge.ts';
import type { StateView } from '../semantics/state-view.ts';
import { since, whenAt } from './liveness-on-run.ts';

/** An infinite run as formulas see it. */
interface EndlessRun {
  /** Its states, each as often as a cycle visits it; the last one is followed by that at `loop`. */
  readonly states: readonly StateView[];
  readonly loop: number;
  /** For each state whether the step from it changes the state. */
  readonly changes: readonly boolean[];
}

/** Why a formula is false of a run: the part that fails, and where. Undefined if it is true.  */
export function failureOf(formula: Formula, run: EndlessRun): string | undefined {
  const reading = new Reading(formula, run);
  return reading.isTrue(formula, 0) ? undefined : reading.failure(formula, 0);
}

type Named = ReturnType<typeof predicatesIn>[number];

/** Evaluates the parts of a formula in the states of a run, by the definition of each word. */
class Reading {
  readonly #run: EndlessRun;
  readonly #predicates: readonly Named[];
  readonly #cases = new Map<string, Case | undefined>();
  /** For each part whether it is true from a state on, as far as known. */
  readonly #truth = new Map<Formula, boolean[]>();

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
    const later = this.#from(at);
    switch (part.is) {
      case 'now':
        return (this.#caseAt(part, at)?.verdict === true) === part.wanted;
      case 'every step':
        return later.every((one) => !this.#run.changes[one] || this.#isStep(part, one));
      case 'some step':
        return later.some((one) => this.#run.changes[one] && this.#isStep(part, one));
      case 'always':
        return later.every((one) => this.isTrue(part.of, one));
      case 'eventually':
        return later.some((one) => this.isTrue(part.of, one));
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
        return `${this.#textOf(negated(part))}${this.#detail(part, at)}`;
      case 'every step': {
        const wrong = this.#from(at).find(
          (one) => this.#run.changes[one] && !this.#isStep(part, one),
        );
        return `${this.#nameOf(part.predicate)} is ${!part.wanted} for step ${(wrong ?? at) + 1}`;
      }
      case 'some step':
        return `${since(at)}, there is no step for which ${this.#nameOf(part.predicate)} is ${part.wanted}`;
      case 'always':
        return this.failure(
          part.of,
          this.#from(at).find((one) => !this.isTrue(part.of, one)) ?? at,
        );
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
        // Of an implication the premise is true, and the conclusion fails.
        const others = part.of.slice(0, -1).map((one) => this.#textOf(negated(one)));
        const though = others.length === 0 ? '' : `although ${others.join(' and ')}, `;
        return `${though}${this.failure(last, at)}`;
      }
    }
  }

  /** When a predicate is not as wanted, with the author's reason or else what it reads. */
  #detail(part: Extract<Formula, { readonly is: 'now' }>, at: number): string {
    const found = this.#caseAt(part, at);
    const reason = found?.verdict instanceof Because ? found.verdict.reason : found?.detail;
    return ` (${whenAt(at)}: ${reason})`;
  }

  /** The states that a run visits from one on. */
  #from(at: number): readonly number[] {
    const { states, loop } = this.#run;
    return [...states.keys()].slice(Math.min(at, loop));
  }

  #isStep(part: Extract<Formula, { readonly predicate: unknown }>, at: number): boolean {
    return (this.#caseAt(part, at)?.verdict === true) === part.wanted;
  }

  /** What a predicate says of a state, or of the step from it. */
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
    return formulaText(part, (one) => this.#nameOf(one));
  }

  /** The name of a predicate; `P1`, `P2` and so on, by its place in the formula, if it has none of its own. */
  #nameOf(predicate: Named): string {
    const isOwn = this.#predicates.filter(({ name }) => name === predicate.name).length === 1;
    return isOwn && predicate.name !== ''
      ? predicate.name
      : `P${this.#predicates.indexOf(predicate) + 1}`;
  }
}
