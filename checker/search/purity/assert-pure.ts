/** Tests that a model and its properties are pure, by evaluating them in a state and in a structurally equal clone of it. */

import { addTo } from '../../language/collections.ts';
import {
  callNamed,
  FunctionFailed,
  ImpurityError,
  ignoringErrors,
  ModelError,
} from '../../language/errors.ts';
import type { Predicate } from '../../language/property/property.ts';
import type { CloneCache, Cloner } from '../../language/purity/clones.ts';
import { findImpurity } from '../../language/purity/find-impurity.ts';
import { withCallsForbidden } from '../../language/purity/forbidden-calls.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { canonicalJson, type Json, stringifyJson } from '../../language/values/canonical.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import { formatJson } from '../../language/values/format.ts';
import { exceededBound } from '../semantics/configured-system.ts';
import { casesOf, type PredicateInput } from '../semantics/evaluate-predicate.ts';
import type { Transition } from '../semantics/transition.ts';
import type { ModelState, Successor, TransitionSystem } from '../semantics/transition-system.ts';
import { actionOf } from '../semantics/transition-text.ts';
import { withFunctionSource } from './error-source.ts';

/** The results of a model and its spec in one state, by function. A function has one result for each alternative. */
type Results = ReadonlyMap<string, readonly Result[]>;

/** Results are compared by `key`. If that is not readable, `json` is shown instead. */
type Result = { readonly key: string; readonly json?: Json; readonly transition?: Transition };

const EXCEPTION: Result = { key: 'an exception' };

/**
 * Evaluates the model and its spec in a state and in its clone.
 * @param call the number of earlier tests, which selects how the state is cloned
 * @throws ModelError naming the function whose results differ
 */
export function assertPure(
  configuration: Configuration,
  system: TransitionSystem,
  state: ModelState,
  call: number,
  clones: CloneCache,
): void {
  const evaluate = (cloner?: Cloner) =>
    evaluateAll(configuration, system, cloner ? system.copy(state, cloner) : state, cloner);
  const results = evaluate();
  const mismatch = findImpurity(results, call, keyOf, evaluate, clones);
  if (mismatch === undefined) return;
  const { another: otherResults, impurity } = mismatch;
  const formatResults = (from: Results, name: string) =>
    from
      .get(name)
      ?.map(({ key, json }) => (json === undefined ? key : formatJson(json)))
      .join(' or ') ?? 'nothing';
  const names = [...results.keys(), ...otherResults.keys()].filter(
    (candidate) => String(keysOf(results, candidate)) !== String(keysOf(otherResults, candidate)),
  );
  // If a step leads to other states, properties differ there, too.
  const name = names.find((candidate) => !candidate.startsWith('property ')) ?? names[0]!;
  const { message } = new ImpurityError(
    formatJson(system.jsonOf(state)),
    formatResults(results, name),
    formatResults(otherResults, name),
    impurity,
  );
  // Several roles may have a function of this name.
  const isShared = ({ key }: Result) =>
    [results, otherResults].every((from) => keysOf(from, name).includes(key));
  const odd = [results, otherResults]
    .flatMap((from) => from.get(name) ?? [])
    .find((one) => !isShared(one));
  const text = `${configuration.spec}: ${name} ${message}`;
  throw new ModelError(withFunctionSource(text, configuration, odd?.transition));
}

const keysOf = (results: Results, name: string): readonly string[] =>
  (results.get(name) ?? []).map(({ key }) => key).sort();

const keyOf = (results: Results): string =>
  JSON.stringify([...results.keys()].sort().map((name) => [name, keysOf(results, name)]));

function evaluateAll(
  configuration: Configuration,
  system: TransitionSystem,
  state: ModelState,
  cloner: Cloner | undefined,
): Results {
  const { model, properties } = configuration;
  const results = new Map<string, Result[]>();
  const record = (name: string, evaluate: () => Result) =>
    addTo(results, name, tryEvaluate(name, evaluate));
  // These calls include pruned steps and reached witnesses. The search reports the errors that count.
  const recordOptional = (name: string, evaluate: () => Result) =>
    record(name, () => ignoringErrors(evaluate) ?? EXCEPTION);
  const evaluateProperties = (input: PredicateInput) => {
    for (const property of properties)
      recordOptional(`property "${property.name}"`, () => ({
        key: String(isEachTrue(property.predicate, input)),
      }));
  };
  const before = system.view(state);
  evaluateProperties({ state: before });
  let successors: readonly Successor[] = [];
  record('the model', () => {
    successors = system.successors(state);
    return { key: '' };
  });
  for (const { transition, target, step: originalStep } of successors) {
    record(actionOf(transition), () => {
      const json = system.jsonOf(target);
      return { key: stringifyJson(json), json, transition };
    });
    if (system.key(target) === system.key(state)) continue;
    // In the clone, even the unchanged parts are different objects.
    const after = system.view(cloner ? system.copy(target, cloner) : target);
    const step =
      originalStep && cloner
        ? { ...originalStep, after: cloner.copyOf(originalStep.after) }
        : originalStep;
    record('a bound', () => ({ key: String(exceededBound(configuration, target, after)?.name) }));
    evaluateProperties({ state: after, before, step });
    if (step === undefined || model.kind === 'system') continue;
    const { role, self, kind } = step;
    recordOptional(`history note of role ${role}`, () => {
      const event = model.history?.observers[role]?.(step.before, step.after, self, kind);
      return { key: canonicalKey(event), json: canonicalJson(event) };
    });
  }
  return results;
}

/**
 * Evaluates a predicate for each process or pair (case). Does not stop at the first that is false: the reason is not needed, and takes
 * longer than the other cases.
 */
const isEachTrue = (predicate: Predicate, input: PredicateInput): boolean =>
  Array.from(casesOf(predicate, input), ({ verdict }) => verdict === true).every(Boolean);

function tryEvaluate(name: string, evaluate: () => Result): Result {
  try {
    return callNamed(
      () => name,
      () => withCallsForbidden(name, evaluate),
    );
  } catch (error) {
    if (error instanceof FunctionFailed) return EXCEPTION;
    throw error;
  }
}
