/**
 * Rules are the named decisions of a model (`rulebook`). This file lets variants and mutation testing replace them, and records their
 * results for coverage warnings and for choosing mutants.
 */

import { is, mergeDeep } from 'immutable';
import { aFunctionThatReturns, recordOf, validateArguments } from '../validators.ts';
import { exactForm, formOfAnything, type Json, stringifyForm } from '../values/canonical.ts';
import { canonicalKey } from '../values/canonical-key.ts';
import { uniqueBy } from '../values/sort-by-key.ts';
import { markAsWrapper } from '../values/wrappers.ts';
import type { ModelInstance } from './instance.ts';
import { type Wrap, wrapModelFunctions } from './transform.ts';

/** A decision of a protocol, as a pure function. */
export type Rule = (...input: never[]) => unknown;

export type Rules = Readonly<Record<string, Rule>>;

/** Replacements for rules. Each is another function or a constant result. */
export type RuleReplacements<R extends Rules> = {
  readonly [Name in keyof R]?: R[Name] | ReturnType<R[Name]>;
};

/** The replacements and the recorder for rules, while a function of the model runs. */
interface RuleContext {
  readonly replaced: ReadonlyMap<Rule, Rule>;
  /** Called with the result and the arguments of each call. */
  readonly note?: ((rule: Rule, answer: unknown, input: readonly unknown[]) => void) | undefined;
}

/** Undefined while no function of a model runs, as in properties. Then rules are not replaced. */
let context: RuleContext | undefined;

/**
 * Names the decisions of a protocol, so that a spec can replace each of them and show what breaks. Actions and handlers
 * call them as functions of the returned record.
 *
 * ```ts
 * const rules = rulebook({
 *   isMajority: (count: number, servers: number) => count * 2 > servers,
 * });
 * ```
 */
export const rulebook = <R extends Rules>(rules: R): R => {
  validateArguments(
    'rulebook',
    { rules: recordOf(aFunctionThatReturns('Return the result of the rule')) },
    { rules },
  );
  // Each replaceable rule has the type of the original.
  return Object.fromEntries(
    Object.entries(rules).map(([name, rule]) => [name, replaceable(name, rule)]),
  ) as unknown as R;
};

/** The rules of a definition; none, if it names none. */
// Without rules, their type is the empty one.
export const rulesOf = <R extends Rules>(rules: R | undefined): R => rules ?? ({} as R);

function replaceable(name: string, own: Rule): Rule {
  const rule: Rule = (...input) => {
    if (context === undefined) return own(...input);
    const { replaced, note } = context;
    if (note !== undefined) abandonSpeculation();
    const replacement = replaced.get(rule);
    const answer = replacement === undefined ? own(...input) : asWritten(replacement, input);
    if (replacement !== undefined) compare(name, own, input, answer);
    note?.(rule, answer, input);
    return answer;
  };
  return markAsWrapper(Object.defineProperty(rule, 'length', { value: own.length }), own);
}

let isSpeculating = false;
const ABANDONED = new Error('a speculative call reached code that is being recorded');

/** Ends the running call if it is speculative, because what it is about to do must count only in a real state. */
export function abandonSpeculation(): void {
  if (isSpeculating) throw ABANDONED;
}

/** Runs a call that may not occur in any state. It throws on reaching a rule whose results are recorded, since they must not count. */
export function runSpeculatively<Result>(run: () => Result): Result {
  const before = isSpeculating;
  isSpeculating = true;
  try {
    return run();
  } finally {
    isSpeculating = before;
  }
}

/** Calls a rule without replacements: a replacement may call the original rules, also the one that it replaces. */
const asWritten = (rule: Rule, input: never[]): unknown => during(undefined, () => rule(...input));

function during<Result>(next: RuleContext | undefined, run: () => Result): Result {
  const before = context;
  context = next;
  try {
    return run();
  } finally {
    context = before;
  }
}

/** Binds a function to the replacements that apply now. */
export function bindCurrentRulesResult,
): (given: Given) => Result {
  const present = context;
  return (given) => during(present, () => run(given)); => <Argument, Result>(
  run: (argument: Argument) => Result,
): (argument: Argument) => Result {
  const bound = context;
  return (argument) => during(bound, () => run(argument)); => Result,
): (given: Given) => Result {
  const present = context;
  return (given) => during(present, () => run(given));
}

/** A call of a replaced rule for which the original has a different result. */
export interface OverriddenCall {
  readonly rule: string;
  readonly input: readonly unknown[];
  readonly answer: unknown;
  /** The result of the replacement. */
  readonly replacement: unknown;
}

/** Undefined outside `collectOverriddenCalls`. */
let overruled: OverriddenCall[] | undefined;

/** Runs a model function, and also returns the rule calls whose results a replacement has changed. */
export function collectOverriddenCalls<Result>(
  run: () => Result,
): readonly [Result, readonly OverriddenCall[]] {
  const before = overruled;
  const here: OverriddenCall[] = [];
  overruled = here;
  try {
    return [run(), here];
  } finally {
    overruled = before;
  }
}

function compare(rule: string, own: Rule, input: never[], replacement: unknown): void {
  if (overruled === undefined) return;
  try {
    const answer = asWritten(own, input);
    if (!is(answer, replacement)) overruled.push({ rule, input, answer, replacement });
  } catch {
    // A variant reaches states for which the original rule was not written.
  }
}

/** The results that a rule has returned to one model function. */
export interface RuleResults {
  /** The exact forms of the first few distinct results. */
  readonly answers: readonly Json[];
  /** The indices of the arguments that have the type of the result, but did not always equal it. */
  readonly alike: readonly number[];
}

/**
 * The results of each rule, by the name of the rule and of its caller. A rule that was never called has no callers. It is plain data, so
 * that other processes can send it.
 */
export type RuleCoverage = Readonly<Record<string, Readonly<Record<string, RuleResults>>>>;

/**
 * `RuleResults` during recording. An object is converted to its form at once, because it may be a proxy that is valid only during the call.
 */
interface Recorded extends RuleResults {
  /** For each result, the value itself, or the canonical key of an object. */
  readonly keys: readonly unknown[];
}

/** The maximum number of distinct results that are recorded for a rule. */
const MOST_ANSWERS = 4;

/** Records the results of a model's rules. It omits rules without parameters, whose result is constant. */
export class RuleRecorder {
  readonly #names: ReadonlyMap<Rule, string>;
  readonly #answered = new Map<string, Map<string, Recorded>>();

  constructor(rules: Rules) {
    this.#names = new Map(
      Object.entries(rules).flatMap(([name, rule]) => (rule.length === 0 ? [] : [[rule, name]])),
    );
  }

  get hasRules(): boolean {
    return this.#names.size > 0;
  }

  /** @param caller the name of the function of the model that called the rule */
  note(caller: string, rule: Rule, answer: unknown, input: readonly unknown[]): void {
    const name = this.#names.get(rule);
    if (name === undefined) return;
    const callers = this.#answered.get(name) ?? new Map<string, Recorded>();
    this.#answered.set(name, callers);
    const { answers, keys, alike } = callers.get(caller) ?? { answers: [], keys: [], alike: [] };
    const isOpen = answers.length < MOST_ANSWERS;
    const key = isOpen && typeof answer === 'object' ? keyOfAnything(answer) : answer;
    const isNew = isOpen && !keys.some((one) => is(one, key));
    const others = input.flatMap((argument, index) =>
      !alike.includes(index) && typeOf(argument) === typeOf(answer) && !is(argument, answer) ? [index] : [],
    );
    if (isNew || others.length > 0)
      callers.set(caller, {
        answers: isNew ? [...answers, formOfAnything(answer, exactForm)] : answers,
        keys: isNew ? [...keys, key] : keys,
        alike: [...alike, ...others],
      });
  }

  get byRule(): RuleCoverage {
    return Object.fromEntries(
      [...this.#names.values()].map((name) => [
        name,
        Object.fromEntries(
          Array.from(this.#answered.get(name) ?? [], ([caller, { answers, alike }]) => [
            caller,
            { answers: uniqueForms(answers), alike },
          ]),
        ),
      ]),
    );
  }
}

/** A rule may return something that has no canonical key, such as a lazy sequence. */
function keyOfAnything(value: unknown): string {
  try {
    return canonicalKey(value);
  } catch {
    return String(value);
  }
}

/** The type of a value: only a value of the same type can replace it. */
const typeOf = (value: unknown): unknown =>
  typeof value === 'object' && value !== null ? value.constructor : typeof value;

/** Merges the coverage of several searches, without removing duplicates. */
export const mergeRuleCoverage = (runs: readonly RuleCoverage[]): RuleCoverage =>
  mergeDeep<RuleCoverage>({}, ...runs);

/** Removes duplicates from a list of canonical forms. */
export const uniqueForms = <Form extends Json>(forms: readonly Form[]): readonly Form[] =>
  uniqueBy(forms, stringifyForm);

/** Replacements for rules of a model: everywhere, or only in calls from the function `within`. */
interface Replaced {
  readonly rules: ReadonlyMap<Rule, Rule>;
  readonly within?: string | undefined;
}

/** The model with some rules replaced. */
export const withRules = (instance: ModelInstance, all: readonly Replaced[]): ModelInstance => ({
  ...inContext(instance, (caller) => {
    const here = all.filter(({ within = caller }) => within === caller);
    return { replaced: new Map(here.flatMap(({ rules }) => [...rules])) };
  }),
  ...(instance.kind === 'system' && {
    replacements: all.flatMap(({ rules }) => [...rules.values()]),
  }),
});

/** The model with every result of its rules recorded. */
export const withRuleRecorder = (instance: ModelInstance, recorder: RuleRecorder): ModelInstance =>
  recorder.hasRules
    ? inContext(instance, (caller) => ({
        replaced: new Map(),
        note: (rule, answer, input) => recorder.note(caller, rule, answer, input),
      }))
    : instance;

/** Wraps each model function so that it runs in its own rule context, which inherits the enclosing recorder. */
function inContext(
  instance: ModelInstance,
  contextOf: (caller: string) => RuleContext,
): ModelInstance {
  const under: Wrap = (caller, run) => {
    const callerContext = contextOf(caller);
    const inside = (...given: never[]) =>
      during({ note: context?.note, ...callerContext }, () => run(...given));
    // The wrapper has the type of `run`.
    return markAsWrapper(inside, run) as unknown as typeof run;
  };
  return wrapModelFunctions(instance, under);
}
