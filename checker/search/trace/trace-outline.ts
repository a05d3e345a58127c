import type { Configuration } from '../../language/spec/configuration.ts';
import { redact } from '../../language/values/secrets.ts';
import { changedSlots } from '../semantics/abstract-step.ts';
import { type TraceConclusion, traceHeader } from './build-trace.ts';
import { allStepsOf, CAPPED, type SearchPath, type Trace } from './trace.ts';

/**
 * Builds a reduced trace without running the model, so that a counterexample is not lost when the time limit has passed. It has the
 * transitions and the changes of state, but not the messages that each step sends. `replayTrace` completes it.
 */
export function buildTraceOutline(
  configuration: Configuration,
  path: SearchPath,
  conclusion: TraceConclusion,
): Trace {
  const { initial, loop, otherDraws } = path;
  const steps = allStepsOf(path);
  const outlined = steps.map(({ transition, state }, index) => {
    // A slot is a top-level field of a state.
    const { network: _, ...changed } = changedSlots(steps[index - 1]?.state ?? initial, state);
    return { transition, changed, sent: [] };
  });
  return redact<Trace>({
    ...traceHeader(configuration, conclusion),
    outline: true,
    initial,
    steps: outlined.slice(0, path.steps.length),
    ...(otherDraws && { otherDraws: outlined.slice(path.steps.length) }),
    ...(otherDraws?.length === 0 && CAPPED),
    ...(loop !== undefined && { loop }),
  });
}
