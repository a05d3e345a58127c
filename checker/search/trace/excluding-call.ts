/** Finds the largest `longestCall` that excludes a counterexample of async code, by repeating its steps with shorter calls. */

import { ignoringErrors } from '../../language/errors.ts';
import type { TimerNotes } from '../../language/model/instance.ts';
import { type Configuration, configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import {
  hasLongestCall,
  LONGEST_CALL,
  longestCallIn,
  SLOW_CALL,
} from '../../language/spec/timing-budgets.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { runAttributed } from '../limits/running-call.ts';
import { exceededBound } from '../semantics/configured-system.ts';
import type { Transition } from '../semantics/transition.ts';
import { descriptionOf, transitionKey } from '../semantics/transition-text.ts';
import { initialExecutions, lastStateOf, type ModelExecution, withStep } from './execution.ts';
import { conclude, timeAfter } from './replay.ts';
import type { Trace } from './trace.ts';

/**
 * Yields lengths of calls, receives whether the violation happens with each, and returns the largest with which it does not.
 * @param longest a length with which it happens
 * @param grain the result is a multiple of this
 * @param guesses the multiples to try first
 */
export function* bisectCalls(
  longest: number,
  grain = 1,
  guesses: readonly number[] = [],
): Generator<number, number, boolean> {
  let [low, high] = [0, Math.ceil(longest / grain)];
  while (high - low > 1) {
    const middle =
      guesses.find((guess) => guess > low && guess < high) ?? Math.floor((low + high) / 2);
    if (yield middle * grain) high = middle;
    else low = middle;
  }
  return low * grain;
}

export const mergeNotes = (notes: readonly TimerNotes[]): TimerNotes => ({
  hasInterval: notes.some(({ hasInterval }) => hasInterval),
  timedOut: [...new Set(notes.flatMap(({ timedOut }) => timedOut))],
});

/** Adds `excludingCall` and `timers` to a counterexample with snapshotted fakes. A variant is meant to fail, so it needs no advice. */
export function withExcludingCall(trace: Trace, spec: Spec): Trace {
  const { property, steps, parameters, variant } = trace;
  const isAdvised =
    property.shows === 'violation' && spec.variants[variant ?? '']?.violates !== property.name;
  if (!isAdvised || !hasLongestCall(spec) || !steps.some(({ transition }) => isSlow(transition)))
    return trace;
  const configurationWith = (longestCall: number) =>
    configure(spec, {
      variant: variant ?? undefined,
      set: { ...parameters, [LONGEST_CALL]: longestCall },
    });
  const search = () => {
    const longestCall = longestCallIn(parameters);
    const timers = timerNotesIn(configurationWith(longestCall), trace);
    // Most waits end at the first moment at which they matter, or a millisecond later.
    const length = slowTimeIn(trace);
    const bisection = bisectCalls(longestCall, 1, [length, length - 1, length - 2]);
    let probe = bisection.next();
    while (!probe.done)
      probe = bisection.next(repetitionIn(configurationWith(probe.value), trace) !== undefined);
    return { timers, ...(probe.value > 0 && { excludingCall: probe.value }) };
  };
  // The model may throw in a state that the search has never reached.
  const notes = runAttributed(`${spec.name}: a step of a trace`, () => ignoringErrors(search));
  return { ...trace, ...notes };
}

function timerNotesIn(configuration: Configuration, trace: Trace): TimerNotes {
  const { model } = configuration;
  const { steps = [] } = repetitionIn(configuration, trace) ?? {};
  const rest = steps.slice(steps.findIndex(({ transition }) => isSlow(transition)));
  // The states are the model's own.
  const notesIn = (state: unknown) =>
    (model.kind === 'system' && model.timersIn?.(state as never)) || [];
  return mergeNotes(rest.flatMap(({ target }) => notesIn(target)));
}

const isSlow = (transition: Transition): boolean =>
  transition.kind === 'action' && transition.action === SLOW_CALL;

/** The virtual milliseconds that pass in the slow calls of a trace. */
function slowTimeIn({ steps }: Trace): number {
  let [now, total] = [0, 0];
  for (const step of steps) {
    const time = timeAfter(step) ?? now;
    if (isSlow(step.transition)) total += time - now;
    now = time;
  }
  return total;
}

/** An execution in which the same actions lead to the same violation, whatever their times. */
function repetitionIn(configuration: Configuration, trace: Trace): ModelExecution | undefined {
  let executions = initialExecutions(configuration);
  for (const { transition } of trace.steps)
    executions = uniqueBy(
      executions.flatMap((execution) => counterparts(transition, execution, configuration)),
      (execution) => execution.system.key(lastStateOf(execution)),
    );
  return executions.find(
    (execution) => typeof conclude(trace, configuration, execution) !== 'string',
  );
}

/** The steps of the same action. Of those, the ones that differ only in their numbers are preferred, so that there are few. */
function counterparts(
  expected: Transition,
  execution: ModelExecution,
  configuration: Configuration,
) {
  const { system } = execution;
  const wordsOf = (transition: Transition) => descriptionOf(transition).replaceAll(/\d+/g, '');
  const candidates = system
    .successors(lastStateOf(execution), expected)
    .filter(({ transition }) => transitionKey(transition) === transitionKey(expected))
    .filter(({ target }) => !exceededBound(configuration, target, system.view(target)));
  const similar = candidates.filter(({ transition }) => wordsOf(transition) === wordsOf(expected));
  return (similar[0] && !isSlow(expected) ? similar : candidates).map((step) =>
    withStep(execution, step),
  );
}
