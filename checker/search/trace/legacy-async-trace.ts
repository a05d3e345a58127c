/** Matches traces of async code in the legacy format against the current model, so that counterexamples of old releases still replay. */

import type { Configuration } from '../../language/spec/configuration.ts';
import type { Json } from '../../language/values/canonical.ts';
import { HIDDEN_FIELD, isJsonObject, isList } from '../../language/values/json.ts';
import { exceededBound } from '../semantics/configured-system.ts';
import type { StateJson, Transition } from '../semantics/transition.ts';
import { descriptionOf } from '../semantics/transition-text.ts';
import { initialExecutions, lastStateOf, type ModelExecution, withStep } from './execution.ts';
import type { Trace } from './trace.ts';

/**
 * Whether a trace of async code predates `holds-trace/2`. Its hidden state cannot be reproduced, and the built-in fakes may have divided
 * their work into other steps, so only its visible steps can be compared.
 */
export const isLegacyAsyncTrace = ({ format }: Trace, { model }: Configuration): boolean =>
  format === 'holds-trace/1' && model.kind === 'system' && model.isAsync === true;

/** An execution of the current model that matches the first steps of a trace. */
interface Match {
  readonly execution: ModelExecution;
  /** How many steps of the trace it matches. */
  readonly matched: number;
  /** The number of its steps before the trace's loop, once the match has reached the loop. */
  readonly loop: number | undefined;
}

/**
 * The executions that match a prefix of the trace, depth-first and closest first. The same tasks and faults must make the same visible
 * changes in the same order. Steps of tasks that change nothing visible may be added or left out.
 */
export function* findMatches(trace: Trace, configuration: Configuration): Iterable<Match> {
  const states = [trace.initial];
  for (const { changed } of trace.steps) states.push({ ...states.at(-1), ...changed });
  const stack = initialExecutions(configuration).map(
    (execution): Match => ({ execution, matched: 0, loop: undefined }),
  );
  const visited = new Set<string>();
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const { execution, matched } = next;
    const key = `${matched} ${next.loop} ${execution.system.key(lastStateOf(execution))}`;
    if (visited.has(key) || !isMatch(execution, states[matched]!, configuration)) continue;
    visited.add(key);
    const match = { ...next, loop: matched === trace.loop ? execution.steps.length : next.loop };
    yield match;
    stack.push(...extensionsOf(match, trace).toReversed());
  }
}

function isMatch(
  execution: ModelExecution,
  saved: StateJson,
  configuration: Configuration,
): boolean {
  const { system } = execution;
  const state = lastStateOf(execution);
  return (
    matchesLoosely(saved, system.jsonOf(state)) &&
    exceededBound(configuration, state, system.view(state)) === undefined
  );
}

/** Takes the next step of the trace, leaves it out, or adds a step of the task that acted last or acts next. */
function extensionsOf({ execution, matched, loop }: Match, { steps }: Trace): readonly Match[] {
  const [last, next] = [steps[matched - 1], steps[matched]].map((step) => step?.transition);
  const successors = execution.system.successors(lastStateOf(execution));
  const extendBy = (expected: Transition | undefined, count: number) =>
    successors
      .filter(
        ({ transition }) => expected !== undefined && actorOf(transition) === actorOf(expected),
      )
      .toSorted((a, b) => distance(a.transition, expected) - distance(b.transition, expected))
      .map((successor) => ({ execution: withStep(execution, successor), matched: count, loop }));
  return [
    ...extendBy(next, matched + 1),
    ...(isTaskStep(next) ? [{ execution, matched: matched + 1, loop }] : []),
    ...[next, last].filter(isTaskStep).flatMap((transition) => extendBy(transition, matched)),
  ];
}

/** A step with the same description is tried first, although descriptions vary between versions of Holds. */
const distance = (transition: Transition, expected: Transition | undefined): number =>
  expected !== undefined && descriptionOf(transition) === descriptionOf(expected) ? 0 : 1;

const actorOf = (transition: Transition): string =>
  transition.kind === 'action' ? JSON.stringify([transition.action, transition.member]) : '';

/** A task's own steps are named after it (their `member` is the task), and those of a fault after the fault. */
const isTaskStep = (transition: Transition | undefined): boolean =>
  transition?.kind === 'action' && transition.action === transition.member;

/** Whether a saved value looks like the current one. The current one may have more fields, and other times, ids and error messages. */
function matchesLoosely(saved: Json, current: Json | undefined): boolean {
  if (current === undefined) return false;
  if (isList(saved))
    return (
      isList(current) &&
      saved.length === current.length &&
      saved.every((item, index) => matchesLoosely(item, current[index]))
    );
  if (!isJsonObject(saved)) return maskVolatile(saved) === maskVolatile(current);
  // A restart used to erase the results of a server's requests.
  if (saved['at'] === 'idle') return true;
  if (!isJsonObject(current)) return false;
  return Object.entries(saved).every(
    ([name, value]) =>
      name === HIDDEN_FIELD ||
      (name === 'error' && saved['at'] === 'failed') ||
      Object.entries(current).some(
        ([currentName, currentValue]) =>
          maskVolatile(currentName) === maskVolatile(name) && matchesLoosely(value, currentValue),
      ),
  );
}

/** Timestamps, dates and random hexadecimal ids. */
const VOLATILE = /\d{4}-\d\d-\d\dT[\d:.]+Z|[\da-f][\da-f-]{9,}/g;

const maskVolatile = (value: Json): string => JSON.stringify(value).replaceAll(VOLATILE, '…');
