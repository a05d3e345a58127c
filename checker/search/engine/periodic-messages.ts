/** Finds the messages that a periodic timer sends. Unless the network is synchronous, it can fire any number of times before one arrives. */

import { ignoringErrors } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { transitionSystemOf } from '../semantics/configured-system.ts';
import type { ModelState } from '../semantics/transition-system.ts';
import { decodeProcess } from '../trace/process-json.ts';
import { IN_FLIGHT, isGrowing, type StatePart } from './state-parts.ts';

/** Marks the growing kinds of message that a timer sends while restarting itself. It calls the model, so it must run in a macrotask. */
export function markPeriodic(
  parts: readonly StatePart[],
  configuration: Configuration,
  sample: readonly ModelState[] = [],
): readonly StatePart[] {
  const hasTimers = Object.values(configuration.model.roles).some(({ timers }) => timers);
  if (!hasTimers || configuration.environment.synchronous) return parts;
  const system = transitionSystemOf(configuration);
  const timers = new Map<string, string>();
  // The search may not have expanded these states.
  const steps = sample.flatMap((state) => ignoringErrors(() => system.successors(state)) ?? []);
  for (const { transition, target, sent = [] } of steps) {
    if (transition.kind !== 'timer') continue;
    const { process, timer } = transition;
    if (Object.hasOwn(decodeProcess(system.jsonOf(target)[process]).timers, timer))
      for (const { message } of sent) timers.set(message.kind + IN_FLIGHT, timer);
  }
  return parts.map((part) => {
    const timer = isGrowing(part) && timers.get(part.name);
    return timer ? { ...part, timer } : part;
  });
}
