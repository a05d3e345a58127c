/** The budget of timer firings of a protocol with `replay: eventLoop()`. Without one, a heartbeat would make every search endless. */

import { mapValues } from '../collections.ts';
import { ignoringErrors, ModelError } from '../errors.ts';
import type { ModelInstance } from '../model/instance.ts';
import type { Model } from '../model/model.ts';
import { firedTimers } from '../model/mutable/event-loop.ts';
import { hasEventLoop } from '../model/mutable/pure-role.ts';
import { parameterOf } from '../model/parameters.ts';
import type { Subject } from '../model/subject.ts';
import { atMostOverall, type Bound } from '../property/bound.ts';

const DEFAULT_FIRINGS = 3;

const describe = (limit: number): string =>
  `executions within its budget of timer firings, timeouts=${limit}`;

/** Adds the bound `timeouts` if the model has an event loop with its default parameters. A spec may declare its own under that name. */
export function withTimerBudget<S extends Subject>(
  model: Model<S, unknown>,
  declared: Readonly<Record<string, Bound<S>>> = {},
): Readonly<Record<string, Bound<S>>> {
  if (model.kind !== 'protocol') return declared;
  const defaults = mapValues(model.parameters, (parameter) => parameterOf(parameter).default);
  // `configure` reports a model that cannot be built.
  if (!ignoringErrors(() => hasEventLoop(model.instantiate(defaults)))) return declared;
  const { timeouts = atMostOverall<S>(DEFAULT_FIRINGS, (state) => firedTimers(Object(state))) } =
    declared;
  return { ...declared, timeouts: { ...timeouts, describe } };
}

/** @throws ModelError if the model has an event loop only with other than its default parameters, and so has no budget */
export function requireTimerBudget(model: ModelInstance, bounds: object): void {
  if (hasEventLoop(model) && !('timeouts' in bounds))
    throw new ModelError(
      `a role has an event loop, which needs a budget. Add bounds: { timeouts: atMostOverall(${DEFAULT_FIRINGS}, firedTimers) } to the spec.`,
    );
}
