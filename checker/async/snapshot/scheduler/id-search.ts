/** Searches with the second order of random ids too, once a search with the first has shown that the code draws two. */

import type { Configuration } from '../../../language/spec/configuration.ts';
import { canonicalKey } from '../../../language/values/canonical-key.ts';
import { HIDDEN_FIELD } from '../../../language/values/json.ts';
import { limitsAfter, startStopwatch } from '../../../search/limits/stopwatch.ts';
import type { Monitor } from '../../../search/pipeline/monitor.ts';
import { idCaveat, REVERSAL_TEXT } from '../../tasks/random-ids.ts';
import { nextEventTime } from './clock.ts';
import type { Process } from './process-steps.ts';
import { type State, type TaskStep, withShared } from './state.ts';
import { STARTED, startedTask } from './task-state.ts';
import { violates } from './wait-search.ts';

/** The member that takes the step. */
export const RANDOM_IDS = 'the random ids';

/** The step that selects the second order. It is possible only in the initial state, and takes a preemption from each task. */
export function reversalSteps(state: State, processes: readonly Process[]): readonly TaskStep[] {
  const originals = processes.filter(({ name, original }) => name === original);
  const isInitial =
    originals.every((process) => canonicalKey(process.taskIn(state)) === canonicalKey(STARTED)) &&
    canonicalKey(state[HIDDEN_FIELD]) === canonicalKey({ time: 0 });
  // It must not be the only step, because it would hide a deadlock.
  if (!isInitial || nextEventTime(processes, state) === Infinity) return [];
  const task = startedTask({ events: [], reversesIds: true, preemptions: 1 });
  const changes = Object.fromEntries(originals.map(({ name }) => [name, task]));
  return [withShared(state, { describe: () => REVERSAL_TEXT, changes }, { reversesIds: true })];
}

export const drawsIds = (processes: readonly Process[]): boolean =>
  processes.some(({ ids }) => ids.hasTwo);

export function withIdOrders(search: Monitor, processes: readonly Process[]): Monitor {
  let isNeeded = false;
  return async (engine, configuration, declared, options) => {
    // The trace that a search continues may begin with the reversal.
    if (options.prefix) return search(engine, configuration, declared, options);
    const elapsed = startStopwatch();
    if (!isNeeded) {
      const first = await search(engine, restrict(configuration), declared, options);
      const isViolated = !options.keepGoing && violates(first, configuration);
      if (isViolated || !first.exploration.complete || !drawsIds(processes))
        return { ...first, restrict };
      // A folder on disk belongs to one search.
      if (options.disk || !configuration.model.actions.some(isReversal))
        return { ...first, restrict, caveats: [idCaveat(false)] };
      isNeeded = true;
    }
    const limits = limitsAfter(options.limits, elapsed());
    const both = await search(engine, configuration, declared, { ...options, limits });
    return { ...both, caveats: [idCaveat(true)] };
  };
}

const isReversal = ({ argument }: { readonly argument: unknown }) => argument === RANDOM_IDS;

function restrict(configuration: Configuration): Configuration {
  const { model } = configuration;
  const actions = model.actions.map((action) =>
    isReversal(action) ? { ...action, act: () => [], choices: () => [] } : action,
  );
  return { ...configuration, model: { ...model, actions } };
}
