/** A step that throws an exception leads to no state, so a path ends before it. This file finds that step, so that reports can show it. */

import { ignoringErrors } from '../../../language/errors.ts';
import { collectOverriddenCalls } from '../../../language/model/rules.ts';
import { collectModelCalls } from '../../semantics/model-calls.ts';
import { messageTransition } from '../../semantics/process-transitions.ts';
import type { Successor } from '../../semantics/transition-system.ts';
import { transitionKey } from '../../semantics/transition-text.ts';
import { lastStateOf, type ModelExecution } from '../execution.ts';
import type { Trace } from '../trace.ts';

/** The step whose function throws after an execution, as one that changes nothing; undefined if something else throws, such as a property. */
export function findThrowingStep(execution: ModelExecution): Successor | undefined {
  const { system } = execution;
  const state = lastStateOf(execution);
  const [, calls] = collectModelCalls(() => ignoringErrors(() => system.successors(state)));
  const call = calls.at(-1);
  if (call === undefined) return undefined;
  const [returned, overriddenCalls] = collectOverriddenCalls(() =>
    ignoringErrors(() => ({ value: call.run(call.input) })),
  );
  if (returned !== undefined) return undefined;
  const { transition } = call;
  const { inFlight } = system.view(state);
  const envelope = inFlight.find(
    (sent) => transitionKey(messageTransition('deliver', sent)) === transitionKey(transition),
  );
  return {
    transition,
    target: state,
    ...(envelope && { envelope }),
    ...(overriddenCalls.length > 0 && { overriddenCalls }),
  };
}

/** The trace as it is displayed, with the step that throws after the others. The result cannot be replayed. */
export const withThrowingStep = (trace: Trace): Trace =>
  trace.throwing ? { ...trace, steps: [...trace.steps, trace.throwing] } : trace;
