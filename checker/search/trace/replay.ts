/** Replays a saved trace against the current model, for the `replay` command and for checking committed counterexamples. */

import { NO_TASK_FAILURE } from '../../language/model/monitor.ts';
import type { Subject } from '../../language/model/subject.ts';
import { isLiveness, type Property, type Refinement } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { type Json, stringifyForm } from '../../language/values/canonical.ts';
import { prunedFinding } from '../liveness/pruned-execution.ts';
import { exceededBound, isDeadlock } from '../semantics/configured-system.ts';
import { type PredicateInput, reasonOf } from '../semantics/evaluate-predicate.ts';
import type { StateForm, Transition } from '../semantics/transition.ts';
import { descriptionOf } from '../semantics/transition-text.ts';
import { isEarlierAsyncTrace, matchesOf } from './earlier-async-trace.ts';
import { exceptionAt, NO_EXCEPTION, taskFailureAt } from './failure.ts';
import { examineLasso } from './lasso.ts';
import { fewest, type Mismatch, mismatches } from './mismatch.ts';
import { type DeadEnd, endOf, follow, pastOf, type Run, startsOf } from './run.ts';
import type { Trace, TraceStep } from './trace.ts';
import { NO_PROPERTY, refinementOf, traceOfRun, traceStep } from './trace-of.ts';

/** The result of a replay. A confirmed result carries the trace as rebuilt from the model, with up-to-date explanations. */
export type ReplayResult = Confirmation | Difference;

interface Confirmation {
  readonly verdict: 'confirmed';
  readonly trace: Trace;
  /** Whether only the verdict and the visible steps were compared, because an earlier version wrote this trace of async code. */
  readonly isPartial?: true;
}

export interface Difference {
  readonly verdict: 'differs';
  /** The part of the trace that differs; a step by its number, from 1. */
  readonly at: number | 'start' | 'property' | 'heading';
  /** One line for each difference: `client-1.token is 3 in the trace, but the model gives 2`. */
  readonly differences: readonly string[];
}

/**
 * Replays a trace with the reference semantics, and evaluates its property at the end. The trace is confirmed only if the model produces
 * the same states, steps and verdict. Explanations may differ, because they vary between versions of Holds.
 */
export function replayTrace(trace: Trace, configuration: Configuration): ReplayResult {
  if (isEarlierAsyncTrace(trace, configuration)) return replayVisibleSteps(trace, configuration);
  const result = replay(trace, configuration);
  const kinds = trace.steps.map(({ transition: { kind } }) => kind);
  return result.verdict === 'differs' &&
    configuration.environment.synchronous &&
    kinds.includes('tick') &&
    kinds.includes('pause')
    ? { ...result, differences: [...result.differences, MESSAGES_WAIT] }
    : result;
}

const MESSAGES_WAIT =
  'This trace may come from an earlier version of Holds, in which a tick consumed the messages waiting for a paused process.';

function replay(trace: Trace, configuration: Configuration): ReplayResult {
  const runs = runsOfTrace(trace, configuration);
  if ('verdict' in runs) return runs;
  const results = runs.map((run) => replayProperty(trace, configuration, run));
  return results.find(({ verdict }) => verdict === 'confirmed') ?? results[0]!;
}

function replayVisibleSteps(trace: Trace, configuration: Configuration): ReplayResult {
  let longest = -1;
  let difference: Difference | undefined;
  for (const { run, matched, loop } of matchesOf(trace, configuration)) {
    longest = Math.max(longest, matched);
    if (matched < trace.steps.length) continue;
    const aligned = loop === undefined ? trace : { ...trace, loop };
    const result = replayProperty(aligned, configuration, run);
    if (result.verdict === 'confirmed') return { ...result, isPartial: true };
    difference ??= result;
  }
  return difference ?? visibleDifference(trace, longest);
}

/** Why a legacy trace of async code does not match. @param longest the number of matching steps, or -1 if even the initial state differs */
export function visibleDifference(trace: Trace, longest: number): Difference {
  const step = trace.steps[longest];
  return step === undefined
    ? differsBy('start', 'the fakes or tasks start with other data')
    : differsBy(
        longest + 1,
        `${descriptionOf(step.transition)}: the model has no step with the same visible changes`,
      );
}

/**
 * The executions that have the states and steps of a trace, or the reason why there is none. There are several only if they look the same.
 * @param ignored the slots that are not compared
 */
export function runsOfTrace(
  trace: Trace,
  configuration: Configuration,
  ignored: readonly string[] = [],
): readonly Run[] | Difference {
  const all = startsOf(configuration);
  const initial = without(ignored, trace.initial);
  const forms = all.map(({ system, start }) => without(ignored, system.form(start)));
  const starts = all.filter((_, index) => stringifyForm(forms[index]!) === stringifyForm(initial));
  if (starts.length === 0)
    return differs('start', fewest(forms.map((form) => mismatches(initial, form, 'initial'))));
  const refinement = refinementOf(configuration, trace.property.name);
  const compared = (step: TraceStep): Json => {
    const changed = without(ignored, step.changed);
    return trace.outline ? changed : effectOf({ ...step, changed });
  };
  const textOfStep = (step: TraceStep) => stringifyForm(compared(step));
  const texts = trace.steps.map(textOfStep);
  const runs = follow(
    configuration,
    starts,
    trace.steps.map(({ transition }) => transition),
    (run, index) => textOfStep(traceStep(run, index, refinement)) === texts[index],
  );
  return 'obstacle' in runs ? differsInStep(trace, runs, refinement, compared) : runs;
}

const without = (slots: readonly string[], state: StateForm): StateForm =>
  Object.fromEntries(Object.entries(state).filter(([slot]) => !slots.includes(slot)));

function differsInStep(
  trace: Trace,
  { number, choices, obstacle }: DeadEnd,
  refinement: Refinement | undefined,
  compared: (step: TraceStep) => Json,
): Difference {
  const step = trace.steps[number - 1]!;
  const text = descriptionOf(step.transition);
  if (choices.length === 0)
    return differsBy(number, `${text}: this step is not possible, because ${obstacle}`);
  const all = choices.map((run) =>
    mismatches(compared(step), compared(traceStep(run, number - 1, refinement)), ''),
  );
  return differs(number, fewest(all), `${text}: `);
}

/** Evaluates the property at the end of the run, and compares the rest of the trace. */
function replayProperty(trace: Trace, configuration: Configuration, run: Run): ReplayResult {
  const { name } = trace.property;
  if (name === NO_PROPERTY.name) return compare(trace, traceOfRun(configuration, run, NO_PROPERTY));
  if (name === NO_EXCEPTION) {
    const exception = exceptionAt(configuration, run);
    return exception === undefined
      ? differsBy('property', 'no function throws an exception in the last state')
      : compare(trace, traceOfRun(configuration, run, { name, kind: 'invariant', ...exception }));
  }
  if (name === NO_TASK_FAILURE) {
    const reason = taskFailureAt(configuration, run);
    return reason === undefined
      ? differsBy('property', 'no task has failed in that way in the last state')
      : compare(trace, traceOfRun(configuration, run, { name, kind: 'invariant', reason }));
  }
  const property = configuration.properties.find((one) => one.name === name);
  if (property === undefined) return differsBy('property', `there is no property named "${name}"`);
  if (trace.property.shows === 'pruned') return replayPruned(trace, configuration, run, property);
  if (isLiveness(property.kind)) return replayLiveness(trace, configuration, run, property);
  const reason =
    property.kind === 'deadlock-free' && !isDeadlock(run.system.successors(endOf(run)))
      ? undefined
      : reasonOf(property, lastMoment(run));
  if (reason === undefined) {
    const shown = trace.property.shows === 'witness' ? 'a witness of' : 'a violation of';
    return differsBy('property', `the last state does not show ${shown} "${name}"`);
  }
  return compare(trace, traceOfRun(configuration, run, { name, kind: property.kind, reason }));
}

function replayPruned(
  trace: Trace,
  configuration: Configuration,
  run: Run,
  property: Property<Subject>,
): ReplayResult {
  for (const next of run.system.successors(endOf(run))) {
    const bound = exceededBound(configuration, next.target, run.system.view(next.target));
    if (bound)
      return compare(trace, traceOfRun(configuration, run, prunedFinding(property, next, bound)));
  }
  return differsBy('property', 'no bound prunes a step from the last state');
}

/** Checks that the infinite run is possible, is fair and violates the property, and compares the rest of the trace. */
function replayLiveness(
  trace: Trace,
  configuration: Configuration,
  run: Run,
  property: Property<Subject>,
): ReplayResult {
  const { loop } = trace;
  const { name, kind } = property;
  if (loop === undefined)
    return differsBy(
      'property',
      `"${name}" is a liveness property, but the trace does not say where its loop starts`,
    );
  const examined = examineLasso(configuration, property, run, loop);
  if (typeof examined === 'string') return differsBy('property', examined);
  return compare(trace, traceOfRun(configuration, run, { name, kind, loop, ...examined }));
}

/** Compares the verdict of a trace, whose steps are confirmed, with that of the model. */
function compare(trace: Trace, model: Trace): ReplayResult {
  const found = trace.outline ? [] : mismatches(verdictOf(trace), verdictOf(model), '');
  if (found.length === 0) return { verdict: 'confirmed', trace: model };
  const ofProperty = found.every(({ place }) => place.startsWith('property'));
  return differs(ofProperty ? 'property' : 'heading', found);
}

/** The part of a step that must match the model. The description in `words` is left out, because it varies between versions of Holds. */
const effectOf = ({ transition, sentAt, changed, sent, abstract }: TraceStep): Json =>
  jsonOf({ transition: withoutWords(transition), sentAt, changed, sent, abstract });

function withoutWords(transition: Transition): Transition {
  if (transition.kind !== 'action') return transition;
  const { words: _, ...rest } = transition;
  return rest;
}

/** The part of a trace, besides its steps, that must match the model. */
const verdictOf = ({ property, processes, abstract, rises }: Trace): Json =>
  jsonOf({ property: { kind: property.kind, shows: property.shows }, processes, abstract, rises });

/** The last state and step of a run, for the evaluation of a property. */
export function lastMoment(run: Run): PredicateInput {
  const { system, steps } = run;
  const last = steps.at(-1);
  const state = system.view(endOf(run));
  const past = pastOf(run);
  if (last === undefined) return { state, isStart: true, past };
  const before = endOf({ ...run, steps: steps.slice(0, -1) });
  const isChanged = system.key(before) !== system.key(last.target);
  return { state, before: isChanged ? system.view(before) : undefined, step: last.step, past };
}

const differsBy = (at: Difference['at'], ...differences: readonly string[]): Difference => ({
  verdict: 'differs',
  at,
  differences,
});

const differs = (at: Difference['at'], found: readonly Mismatch[] = [], prefix = ''): Difference =>
  differsBy(
    at,
    ...found.map(
      ({ place, trace, model }) =>
        `${prefix}${place} is ${trace} in the trace, but the model gives ${model}`,
    ),
  );

// Traces are JSON by their types. Only their optional members keep TypeScript from accepting that.
const jsonOf = (data: object): Json => data as Json;
