/**
 * Coverage of test executions in model-based testing: finds the goals that an execution reaches, and searches for executions in which two
 * changes of a field follow each other (the `pairs` option).
 */

import type { ProtocolInstance } from '../../language/model/instance.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { TakenTransition } from '../../search/engine/coverage-items.ts';
import { exceededBound } from '../../search/semantics/configured-system.ts';
import { reasonOf } from '../../search/semantics/evaluate-predicate.ts';
import type { StateView } from '../../search/semantics/state-view.ts';
import type { Transition } from '../../search/semantics/transition.ts';
import type { Successor } from '../../search/semantics/transition-system.ts';
import { actionOf } from '../../search/semantics/transition-text.ts';
import {
  initialExecutions,
  lastStateOf,
  type ModelExecution,
  withStep,
} from '../../search/trace/execution.ts';
import { finalInput } from '../../search/trace/replay.ts';
import type { Goals } from './goals.ts';

/** A spec in one scope, with only its witnesses as properties, and the goals that its executions should cover. */
export interface Scope {
  readonly configuration: Configuration;
  readonly protocol: ProtocolInstance;
  readonly goals: Goals;
}

/** A shortest execution that reaches a goal, built on demand. */
export interface Way {
  readonly goal: string;
  readonly steps: number;
  readonly run: () => ModelExecution;
}

/** The last change of each field of each process. */
type Last = Readonly<Record<string, string>>;

/** The distinct goals and witnesses that an execution reaches. */
export function goalsIn(scope: Scope, run: ModelExecution): readonly string[] {
  const reached: string[] = [];
  let last: Last = {};
  for (const [index, step] of run.steps.entries()) {
    const before = { ...run, steps: run.steps.slice(0, index) };
    const moment = finalInput(withStep(before, step));
    const next = goalsOf(scope, before, step, last);
    const witnesses = scope.configuration.properties.filter(
      (property) => reasonOf(property, moment) !== undefined,
    );
    reached.push(...next.goals, ...next.pairs, ...witnesses.map(({ name }) => name));
    last = next.last;
  }
  return [...new Set(reached)];
}

/** The state limit of the search for pairs, which is slow because it works on plain values. */
const MOST_STATES = 5000;

/** Finds a shortest path to each pair of consecutive changes of a field. */
export function waysToPairs(scope: Scope): readonly Way[] {
  const { configuration } = scope;
  const ways = new Map<string, Way>();
  const seen = new Set<string>();
  const queue: { readonly run: ModelExecution; readonly last: Last }[] = initialExecutions(
    configuration,
  ).map((run) => ({ run, last: {} }));
  // The loop also visits what it adds to the queue: a breadth-first search.
  for (const { run: before, last: old } of queue) {
    if (seen.size >= MOST_STATES) break;
    for (const step of nextSteps(configuration, before)) {
      const run = withStep(before, step);
      const { pairs, last } = goalsOf(scope, before, step, old);
      for (const goal of pairs)
        if (!ways.has(goal)) ways.set(goal, { goal, steps: run.steps.length, run: () => run });
      const key = run.system.key(lastStateOf(run)) + JSON.stringify(last);
      if (seen.has(key)) continue;
      seen.add(key);
      queue.push({ run, last });
    }
  }
  return [...ways.values()];
}

/** The steps that can extend an execution within the bounds. While a timer is due, nothing else happens, as with real timers. */
export function nextSteps(configuration: Configuration, run: ModelExecution): readonly Successor[] {
  const { system } = run;
  const possible = system
    .successors(lastStateOf(run))
    .filter(
      ({ target }) => exceededBound(configuration, target, system.view(target)) === undefined,
    );
  const due = possible.filter(({ transition }) => transition.kind === 'timer');
  return due.length > 0 ? due : possible;
}

/**
 * The goals and pairs that one more step of an execution reaches.
 * @param last the last changes before the step
 */
export function goalsOf(
  { protocol, goals }: Scope,
  before: ModelExecution,
  step: Successor,
  last: Last,
) {
  const reached = goals.of(takenIn(protocol, step, before.system.view(lastStateOf(before))));
  const pairs: string[] = [];
  const next = { ...last };
  for (const [field, change] of goals.changesIn(reached)) {
    const own = `${step.step?.self} ${field}`;
    const before = last[own];
    if (before !== undefined) pairs.push(`${before}, then ${change.replace(/^\S+ /, '')}`);
    next[own] = change;
  }
  return { goals: reached, pairs, last: next };
}

/** The transitions in which a function of a role runs. */
const RUN_FUNCTIONS: readonly Transition['kind'][] = [
  'act',
  'deliver',
  'timer',
  'crash',
  'restart',
];

/**
 * The aspects of a step that goals depend on.
 * @param from the state before the step
 */
function takenIn(
  { processes }: ProtocolInstance,
  { transition, step, sent = [] }: Successor,
  from: StateView,
): TakenTransition {
  const { kind } = transition;
  const self = kind === 'lie' ? transition.to : 'process' in transition ? transition.process : '';
  const role = processes.find(({ id }) => String(id) === self)?.roleName;
  const [, local] = from.locals(role ?? '').find(([id]) => String(id) === self) ?? [];
  const change = { before: local, after: step ? step.after : local };
  return {
    name: actionOf(transition),
    role,
    sent: sent.map(({ message }) => message),
    ...(RUN_FUNCTIONS.includes(kind) && { change }),
  };
}
