/**
 * Under a bound on the messages in flight, a counterexample may lose a message or crash a process only to make room for other messages.
 * Replays without the bound find such faults, so that no view blames them. The trace keeps all its steps.
 */

import { fromKeys } from '../../language/collections.ts';
import { ignoringErrors } from '../../language/errors.ts';
import { type Configuration, configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import { joinNames } from '../../language/values/format.ts';
import { runAttributed } from '../limits/running-call.ts';
import { exceededBound, isFault } from '../semantics/configured-system.ts';
import { isSameReason } from '../semantics/state-view.ts';
import type { Successor } from '../semantics/transition-system.ts';
import { transitionKey } from '../semantics/transition-text.ts';
import { lastStateOf, type ModelExecution, statesOf, withStep } from './execution.ts';
import { conclude, executionsOfTrace } from './replay.ts';
import type { Trace } from './trace.ts';

/** Each fault takes one replay. This limits the work, because a deadline would give different marks on different runs. */
const MAX_STEPS = 100;

/** Adds `needless` to a finite counterexample, if a higher bound on messages gives the same violation without some of its faults. */
export function markNeedlessFaults(trace: Trace, spec: Spec): Trace {
  const { property, loop, adversary, outline, steps } = trace;
  const isSafety =
    property.shows === 'violation' && loop === undefined && property.kind !== 'deadlock-free';
  const hasFaults = steps.some(({ transition }) => isFault(transition));
  const isBounded = Object.values(spec.bounds).some(({ measure }) => measure.type === 'in-flight');
  if (!isSafety || !hasFaults || !isBounded) return trace;
  if (property.reason === '' || adversary || outline || steps.length > MAX_STEPS) return trace;
  // The spec may reject a higher bound.
  const needless = runAttributed(`${spec.name}: a step of a trace`, () =>
    ignoringErrors(() => findNeedless(trace, spec)),
  );
  return needless ? { ...trace, needless } : trace;
}

function findNeedless(trace: Trace, spec: Spec): Trace['needless'] {
  const variant = trace.variant ?? undefined;
  const scope = configure(spec, { variant, set: trace.parameters });
  const executions = executionsOfTrace(trace, scope);
  if ('verdict' in executions) return undefined;
  const { steps } = executions[0]!;
  const onMessages = scope.bounds.filter(({ measure }) => measure.type === 'in-flight');
  const lifted = { ...scope, bounds: scope.bounds.filter((bound) => !onMessages.includes(bound)) };
  const reduced = withoutFaults(trace, lifted, steps);
  if (reduced === undefined) return undefined;
  const names = onMessages.filter(({ limit }) => limit < reduced.load).map(({ name }) => name);
  if (names.length === 0) return undefined;
  // A model or a property may read the bound, so the claim is confirmed with the settings that it names.
  const set = { ...trace.parameters, ...fromKeys(names, () => reduced.load) };
  if (!reproduce(trace, configure(spec, { variant, set }), reduced.taken)) return undefined;
  return {
    steps: steps.flatMap((step, index) => (reduced.taken.includes(step) ? [] : index + 1)),
    note: `not needed with ${joinNames(names.map((name) => `${name} = ${reduced.load}`))}`,
  };
}

/** A replay that ends in the violation of a trace. */
interface Reproduction {
  /** The original steps that it has repeated. */
  readonly taken: readonly Successor[];
  /** The highest number of messages in flight. */
  readonly load: number;
}

/** Leaves out one more fault at a time, from the last to the first, if the violation remains. Returns undefined if all are needed. */
function withoutFaults(trace: Trace, lifted: Configuration, steps: readonly Successor[]) {
  const faults = steps.slice(0, -1).filter(({ transition }) => isFault(transition));
  return faults.reduceRight<Reproduction | undefined>((best, fault) => {
    const others = (best?.taken ?? steps).filter((step) => step !== fault);
    // The model may throw in a state that the search has never reached.
    return ignoringErrors(() => reproduce(trace, lifted, others)) ?? best;
  }, undefined);
}

/**
 * Repeats steps, and skips those that have become impossible, such as a restart without its crash.
 * @returns undefined unless the last step violates the trace's property, for the same reason
 */
function reproduce(
  trace: Trace,
  configuration: Configuration,
  steps: readonly Successor[],
): Reproduction | undefined {
  const starts = executionsOfTrace({ ...trace, steps: [] }, configuration);
  if ('verdict' in starts) return undefined;
  let execution = starts[0]!;
  const taken: Successor[] = [];
  for (const step of steps) {
    const next = counterpartOf(step, configuration, execution);
    if (next === undefined) continue;
    execution = withStep(execution, next);
    taken.push(step);
  }
  if (taken.at(-1) !== steps.at(-1)) return undefined;
  const found = conclude(trace, configuration, execution);
  if (typeof found === 'string' || !isSameReason(found.reason, trace.property.reason))
    return undefined;
  const loads = statesOf(execution).map((state) => execution.system.view(state).inFlight.length);
  return { taken, load: Math.max(...loads) };
}

/** The same transition at the end of another execution, with the same outcome if that is possible. */
function counterpartOf(step: Successor, configuration: Configuration, execution: ModelExecution) {
  const { system } = execution;
  const candidates = system
    .successors(lastStateOf(execution), step.transition)
    .filter(({ transition }) => transitionKey(transition) === transitionKey(step.transition))
    .filter(({ target }) => !exceededBound(configuration, target, system.view(target)));
  return candidates.find((other) => outcomeOf(other) === outcomeOf(step)) ?? candidates[0];
}

const outcomeOf = ({ choice, sent, step }: Successor): string =>
  canonicalKey(choice ?? [sent ?? null, step?.after ?? null]);
