/** Finds the parts of the state whose growth is no news: timers, and the parts that a bound reads. */

import { ignoringErrors } from '../../language/errors.ts';
import type { Measure } from '../../language/property/bound.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { shiftRising } from '../../language/values/rising-spans.ts';
import { transitionSystemOf } from '../semantics/configured-system.ts';
import { ReadTracker } from '../semantics/read-tracker.ts';
import type { ModelState, TransitionSystem } from '../semantics/transition-system.ts';
import { countsMessages, isGrowing, KEYS, type StatePart, statePartsOf } from './state-parts.ts';

/** The bounds are evaluated in at most this many states besides the initial ones, because the report must follow a limit at once. */
const MAX_STATES = 16;

/**
 * Marks those growing parts that are timers, or lie in a field that a bound reads. It calls the model, so it must run in a macrotask.
 * @param sample later states, in which a bound may read more than in the initial ones
 */
export function markBounded(
  parts: readonly StatePart[],
  configuration: Configuration,
  sample: readonly ModelState[] = [],
): readonly StatePart[] {
  if (!parts.some(isGrowing)) return parts;
  const { model, bounds } = configuration;
  const system = transitionSystemOf(configuration);
  const states = [...system.initial.slice(0, 1), ...sample.slice(0, MAX_STATES)];
  const isProtocol = model.kind === 'protocol';
  const timed = isProtocol ? model.processes.filter(({ role }) => role.timers) : [];
  const paths = [
    ...timed.flatMap(({ roleName }) => [`${roleName}.timers`, `${roleName}.ahead`]),
    ...bounds.flatMap(({ measure }) =>
      states.flatMap((state) =>
        'family' in measure
          ? risingParts(system, state, measure.family, isProtocol)
          : readsOf(measure, system, state),
      ),
    ),
  ];
  const isBounded = ({ name }: StatePart) =>
    (paths.includes(NETWORK) && countsMessages(name)) ||
    paths.some(
      (path) => name === path || ['.', '[', ' ('].some((next) => name.startsWith(path + next)),
    );
  return parts.map((part) =>
    isGrowing(part) && isBounded(part) ? { ...part, isBounded: true } : part,
  );
}

/** The path by which a `ReadTracker` names the messages in flight. */
const NETWORK = 'in flight';

/** Whether a bound reads the messages in flight in one of some states. */
export const readsMessages = (
  measure: Measure,
  system: TransitionSystem,
  states: readonly ModelState[],
): boolean => states.some((state) => readsOf(measure, system, state).includes(NETWORK));

/** Turns `server-1.term` into `server.term`, because all processes of a role count as one part. */
const withoutProcessNumber = (path: string): string => path.replace(/-\d+(?=\.|$)/, '');

/** The fields that a bound reads in a state, named like parts. */
function readsOf(measure: Measure, system: TransitionSystem, state: ModelState): readonly string[] {
  if (measure.type === 'in-flight') return [NETWORK];
  const tracker = new ReadTracker();
  const { view, world, locals } = tracker.trackState(system.view(state));
  // A measure may throw because it is passed proxies. The reads up to that point still count.
  ignoringErrors(() => {
    if (measure.type === 'state') measure.compute(view, world);
    if (measure.type === 'each')
      for (const [, local] of locals(measure.role)) measure.compute(local);
  });
  // The tracker does not notice that the keys of a record are counted.
  const keys = Array.from(tracker.values.keys(), (name) => withoutProcessNumber(name) + KEYS);
  return [...tracker.paths().map(withoutProcessNumber), ...keys];
}

/** The parts that are rising numbers of a family, and therefore change if those are shifted. */
function risingParts(
  system: TransitionSystem,
  state: ModelState,
  family: string,
  isProtocol: boolean,
): readonly string[] {
  const partsOf = (one: ModelState) => statePartsOf([system.jsonOf(one)], isProtocol);
  const before = new Map(partsOf(state).map(({ name, most }) => [name, most[1]]));
  const shifted = partsOf(shiftRising(state, new Map([[family, 1]])));
  return shifted.flatMap(({ name, most }) => (most[1] === before.get(name) ? [] : name));
}
