/** Tests that a model and its properties are pure, by evaluating them in a state and in a structurally equal clone of it. */

import { callNamed, FunctionFailed, ImpurityError, ModelError } from '../../../language/errors.ts';
import type { Predicate } from '../../../language/property/property.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { stringifyForm } from '../../../language/values/canonical.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { type CloneCache, type Cloner, findImpurity } from '../../../language/values/clones.ts';
import { withCallsForbidden } from '../../../language/values/forbidden-calls.ts';
import { formatForm } from '../../../language/values/format.ts';
import { exceededBound } from '../../semantics/configured-system.ts';
import { casesOf, type PredicateInput } from '../../semantics/evaluate-predicate.ts';
import type { ModelState, Successor, TransitionSystem } from '../../semantics/transition-system.ts';
import { actionOf } from '../../semantics/transition-text.ts';

/** The results of a model and its spec in one state, by function. A function has one result for each alternative. */
type Answers = ReadonlyMap<string, readonly string[]>;

/**
 * Evaluates the model and its spec in a state and in its clone.
 * @param call as in `findImpurity`
 * @throws ModelError naming the function whose results differ
 */
export function refuseImpurity(
  configuration: Configuration,
  system: TransitionSystem,
  state: ModelState,
  call: number,
  twins: CloneCache,
): void {
  const run = (copier?: Cloner) =>
    answersIn(configuration, system, copier ? system.copy(state, copier) : state, copier);
  const answers = run();
  const different = findImpurity(answers, call, keyOf, run, twins);
  if (different === undefined) return;
  const { another, impurity } = different;
  const allOf = (from: Answers, name: string) => from.get(name)?.join(' or ') ?? 'nothing';
  const names = [...answers.keys(), ...another.keys()].filter(
    (one) => allOf(answers, one) !== allOf(another, one),
  );
  // If a step leads to other states, properties differ there, too.
  const name = names.find((one) => !one.startsWith('property ')) ?? names[0]!;
  const { message } = new ImpurityError(
    formatForm(system.form(state)),
    allOf(answers, name),
    allOf(another, name),
    impurity,
  );
  throw new ModelError(`${configuration.spec}: ${name} ${message}`);
}

const keyOf = (answers: Answers): string => JSON.stringify([...answers].sort());

function answersIn(
  configuration: Configuration,
  system: TransitionSystem,
  state: ModelState,
  copier: Cloner | undefined,
): Answers {
  const { model, properties } = configuration;
  const answers = new Map<string, readonly string[]>();
  const note = (name: string, run: () => string) =>
    answers.set(name, [...(answers.get(name) ?? []), answerOf(name, run)].sort());
  const judge = (moment: PredicateInput) => {
    for (const property of properties)
      note(`property "${property.name}"`, () => String(isEachTrue(property.predicate, moment)));
  };
  const before = system.view(state);
  judge({ state: before });
  let successors: readonly Successor[] = [];
  note('the model', () => {
    successors = system.successors(state);
    return '';
  });
  for (const { transition, target, step: taken } of successors) {
    note(actionOf(transition), () => stringifyForm(system.form(target)));
    if (system.key(target) === system.key(state)) continue;
    // In the clone, even the unchanged parts are different objects.
    const after = system.view(copier ? system.copy(target, copier) : target);
    const step = taken && copier ? { ...taken, after: copier.copyOf(taken.after) } : taken;
    note('a bound', () => String(exceededBound(configuration, target, after)?.name));
    judge({ state: after, before, step });
    if (step === undefined || model.kind === 'system') continue;
    const { role, self, kind } = step;
    note(`history note of role ${role}`, () =>
      canonicalKey(model.history?.note[role]?.(step.before, step.after, self, kind)),
    );
  }
  return answers;
}

/** Does not stop at the first case that is false: the reason is not needed, and takes longer than the other cases. */
const isEachTrue = (predicate: Predicate, moment: PredicateInput): boolean =>
  Array.from(casesOf(predicate, moment), ({ verdict }) => verdict === true).every(Boolean);

function answerOf(name: string, run: () => string): string {
  try {
    return callNamed(
      () => name,
      () => withCallsForbidden(name, run),
    );
  } catch (error) {
    if (error instanceof FunctionFailed) return 'an exception';
    throw error;
  }
}
