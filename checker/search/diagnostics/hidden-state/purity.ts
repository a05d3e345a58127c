/** Tests that a model and its properties are pure, by evaluating them in a state and in a structurally equal clone of it. */

import { callNamed, FunctionFailed, ImpurityError, ModelError } from '../../../language/errors.ts';
import type { Predicate } from '../../../language/property/property.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { stringifyJson } from '../../../language/values/canonical.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { type CloneCache, type Cloner, findImpurity } from '../../../language/values/clones.ts';
import { withCallsForbidden } from '../../../language/values/forbidden-calls.ts';
import { formatJson } from '../../../language/values/format.ts';
import { exceededBound } from '../../semantics/configured-system.ts';
import { casesOf, type PredicateInput } from '../../semantics/evaluate-predicate.ts';
import type { ModelState, Successor, TransitionSystem } from '../../semantics/transition-system.ts';
import { actionOf } from '../../semantics/transition-text.ts';

/** The results of a model and its spec in one state, by function. A function has one result for each alternative. */
type Results = ReadonlyMap<string, readonly string[]>;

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
  const formatResults = (from: Results, name: string) => from.get(name)?.join(' or ') ?? 'nothing';
  const names = [...results.keys(), ...otherResults.keys()].filter(
    (candidate) => formatResults(results, candidate) !== formatResults(otherResults, candidate),
  );
  // If a step leads to other states, properties differ there, too.
  const name = names.find((candidate) => !candidate.startsWith('property ')) ?? names[0]!;
  const { message } = new ImpurityError(
    formatJson(system.jsonOf(state)),
    formatResults(results, name),
    formatResults(otherResults, name),
    impurity,
  );
  throw new ModelError(`${configuration.spec}: ${name} ${message}`);
}

const keyOf = (results: Results): string => JSON.stringify([...results].sort());

function evaluateAll(
  configuration: Configuration,
  system: TransitionSystem,
  state: ModelState,
  cloner: Cloner | undefined,
): Results {
  const { model, properties } = configuration;
  const results = new Map<string, readonly string[]>();
  const record = (name: string, evaluate: () => string) =>
    results.set(name, [...(results.get(name) ?? []), tryEvaluate(name, evaluate)].sort());
  const evaluateProperties = (input: PredicateInput) => {
    for (const property of properties)
      record(`property "${property.name}"`, () => String(isEachTrue(property.predicate, input)));
  };
  const before = system.view(state);
  evaluateProperties({ state: before });
  let successors: readonly Successor[] = [];
  record('the model', () => {
    successors = system.successors(state);
    return '';
  });
  for (const { transition, target, step: originalStep } of successors) {
    record(actionOf(transition), () => stringifyJson(system.jsonOf(target)));
    if (system.key(target) === system.key(state)) continue;
    // In the clone, even the unchanged parts are different objects.
    const after = system.view(cloner ? system.copy(target, cloner) : target);
    const step =
      originalStep && cloner
        ? { ...originalStep, after: cloner.copyOf(originalStep.after) }
        : originalStep;
    record('a bound', () => String(exceededBound(configuration, target, after)?.name));
    evaluateProperties({ state: after, before, step });
    if (step === undefined || model.kind === 'system') continue;
    const { role, self, kind } = step;
    record(`history note of role ${role}`, () =>
      canonicalKey(model.history?.observers[role]?.(step.before, step.after, self, kind)),
    );
  }
  return results;
}

/**
 * Evaluates a predicate for each process or pair (case). Does not stop at the first that is false: the reason is not needed, and takes
 * longer than the other cases.
 */
const isEachTrue = (predicate: Predicate, input: PredicateInput): boolean =>
  Array.from(casesOf(predicate, input), ({ verdict }) => verdict === true).every(Boolean);

function tryEvaluate(name: string, evaluate: () => string): string {
  try {
    return callNamed(
      () => name,
      () => withCallsForbidden(name, evaluate),
    );
  } catch (error) {
    if (error instanceof FunctionFailed) return 'an exception';
    throw error;
  }
}
