/**
 * Creates a search from the options. States are stored with as few bytes for each value id (slot) as possible, so a search that outgrows
 * them is restarted with more.
 */

import type { Configuration } from '../../../../language/spec/configuration.ts';
import { stopConditionFor } from '../../limits/stop-condition.ts';
import type { SearchOptions } from '../../result.ts';
import type { CompiledModel } from '../compiled-model.ts';
import { SlotOverflow } from '../kernel/kernel-memory.ts';
import { needsGraph } from '../liveness/check-liveness.ts';
import { type Discovery, Search, type SearchStorage, withFixedPath } from './search.ts';

export function createSearch(
  compiled: CompiledModel,
  configuration: Configuration,
  options: SearchOptions,
  storage: Pick<SearchStorage, 'slotSize' | 'storeIn'>,
  discoveries: readonly Discovery[] = [],
): Search {
  const { limits, strategy } = options;
  const stopLimits = {
    maxStates: limits.states ?? Number.MAX_SAFE_INTEGER,
    maxDepth: limits.depth ?? Number.MAX_SAFE_INTEGER,
    isEnough: stopConditionFor(configuration, options),
  };
  const isOrdered = strategy === 'bfs';
  const keepsRows = !isOrdered || needsGraph(configuration, options);
  return new Search(compiled, stopLimits, { ...storage, isOrdered, keepsRows }, discoveries);
}

/** Runs a search, and restarts it with wider slots if the id of a value does not fit. The memoised results of the model survive. */
export async function retryWithWiderSlots<Result>(
  compiled: CompiledModel,
  configuration: Configuration,
  options: SearchOptions,
  run: (search: Search) => Promise<Result>,
): Promise<Result> {
  let discoveries: readonly Discovery[] = [];
  // Local states and inboxes take many values, and short rows gain nothing from narrow slots.
  const isWide = compiled.width <= 8 || compiled.slots > compiled.width + 1;
  for (const slotSize of isWide ? ([4] as const) : ([1, 2, 4] as const)) {
    const search = createSearch(compiled, configuration, options, { slotSize }, discoveries);
    try {
      return await run(search);
    } catch (error) {
      if (!(error instanceof SlotOverflow)) throw error;
      // The paths are computed now, so that the memory of this search can be freed.
      discoveries = search.discoveries.map(withFixedPath);
    }
  }
  throw new Error('the id of a value has more than 31 bits');
}
