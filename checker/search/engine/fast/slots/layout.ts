/**
 * Decides which collections of a state-machine model are split into one slot (an entry of the state vector) per key, instead of being
 * interned whole. Splitting helps memoisation when a collection has many values but few keys. A change of this layout restarts the search.
 */

import { Set as ImmutableSet } from 'immutable';
import type { Configuration } from '../../../../language/spec/configuration.ts';
import { canonicalKey } from '../../../../language/values/canonical-key.ts';
import { uniqueBy } from '../../../../language/values/sort-by-key.ts';
import type { SearchOptions } from '../../result.ts';
import type { CompiledModel } from '../compiled-model.ts';
import { symmetryObstacle } from '../reduction/applicability.ts';
import { familiesOf } from '../reduction/rising/range-bounds.ts';
import { groupSizeOf } from '../reduction/symmetry/symmetry.ts';
import { sizeLimits } from '../size-limits.ts';
import { entriesOf, kindOf } from './key-slots.ts';
import {
  DEFAULT_LAYOUT,
  LayoutChange,
  processMapKeys,
  type SlotLayout,
  type Slots,
} from './slots.ts';

/** A collection is split only if it has a distinct value for every this many states. */
const STATES_PER_VALUE = 64;
/**
 * The largest symmetry group with which collections are split. Identifying an orbit then takes time in proportion to the size of the group.
 */
const MAX_GROUP = 720;

/** A shift of rising numbers would need slots for unboundedly many keys. */
const canSplit = (configuration: Configuration, options: SearchOptions): boolean =>
  configuration.model.kind === 'system' &&
  familiesOf(configuration).length === 0 &&
  (symmetryObstacle(configuration, options) !== undefined ||
    groupSizeOf(configuration.model) <= MAX_GROUP);

/** The layout with which a search starts. `--engine plain` at once splits every collection that has no slot per process. */
export function initialLayout(configuration: Configuration, options: SearchOptions): SlotLayout {
  const { model } = configuration;
  if (model.kind !== 'system' || !canSplit(configuration, options)) return DEFAULT_LAYOUT;
  if (options.engine === 'auto') return { whole: [], split: varyingCollections(model.initial) };
  const fields = options.engine === 'plain' ? Object.entries(model.initial[0] ?? {}) : [];
  const split = fields.flatMap(([name, value]) =>
    kindOf(value) && !processMapKeys(value) ? [[name, sizeLimits.minCapacity]] : [],
  );
  return { whole: [], split: Object.fromEntries(split) };
}

/**
 * The collections that differ in most of a sample of many initial states. With so many, a search would pass its thresholds before it had
 * called the model.
 */
function varyingCollections(initial: readonly object[]): SlotLayout['split'] {
  const stride = Math.floor(initial.length / (sizeLimits.splitThresholds[0] ?? Infinity));
  const sample = stride === 0 ? [] : initial.filter((_, index) => index % stride === 0);
  const split = Object.entries(sample[0] ?? {}).flatMap(([name, value]) =>
    processMapKeys(value) ? [] : capacitiesOf(name, valuesIn(sample, name), sample.length / 2),
  );
  return Object.fromEntries(split);
}

/** The distinct values of a field of some objects. */
const valuesIn = (objects: readonly object[], name: string): readonly unknown[] =>
  uniqueBy(
    objects.map((object) => Reflect.get(object, name)),
    canonicalKey,
  );

/**
 * Returns a function that a search calls with its number of states, and that reconsiders the layout at certain counts. That function throws
 * `LayoutChange` if memoisation hardly helps because a collection has a new value in many states.
 * @param restoredStates the number of states that an earlier run has considered
 */
export function layoutChecker(
  configuration: Configuration,
  options: SearchOptions,
  { calls, slotLayout, symmetry }: CompiledModel,
  restoredStates = 0,
): (states: number) => void {
  const isAutomatic = options.engine === 'auto' && canSplit(configuration, options);
  const earlyThresholds = symmetry ? sizeLimits.earlySplitThresholds : [];
  const all = [...earlyThresholds, ...sizeLimits.splitThresholds].sort((a, b) => a - b);
  const pending = isAutomatic ? all.filter((states) => states > restoredStates) : [];
  return (states) => {
    if (states < (pending[0] ?? Infinity)) return;
    // Among a few states, only a collection with more values than there are states stands out.
    const values = earlyThresholds.includes(pending.shift()!) ? states : states / STATES_PER_VALUE;
    const split = slotLayout && calls.runs >= states / 2 ? worthSplitting(slotLayout, values) : [];
    if (split.length > 0) throw new LayoutChange('', Object.fromEntries(split));
  };
}

const worthSplitting = ({ fields, layout }: Slots, minValues: number) =>
  fields.flatMap(({ name, keys, split, values }) =>
    keys || split || layout.whole.includes(name) ? [] : capacitiesOf(name, values.all, minValues),
  );

/** If a field is a collection with many values and few keys: its name, and a capacity that leaves space for more keys. */
function capacitiesOf(
  name: string,
  values: readonly unknown[],
  minValues: number,
): readonly (readonly [name: string, capacity: number])[] {
  if (values.length < minValues || !values.every(kindOf)) return [];
  const { size } = ImmutableSet(values.flatMap((value) => entriesOf(value).map(([key]) => key)));
  if (size > sizeLimits.maxCapacity / 2 || size > values.length / 2) return [];
  return [[name, size <= sizeLimits.minCapacity ? size : 2 ** Math.ceil(Math.log2(1.5 * size))]];
}

/** The layout with which a search restarts. A collection that needs too many slots becomes a single slot. */
export function layoutAfter(
  { whole, split }: SlotLayout,
  { capacities }: LayoutChange,
): SlotLayout {
  const all = Object.entries({ ...split, ...capacities });
  const isSplit = ([, capacity]: readonly [string, number]) => capacity <= sizeLimits.maxCapacity;
  return {
    whole: [...whole, ...all.filter((entry) => !isSplit(entry)).map(([name]) => name)],
    split: Object.fromEntries(all.filter(isSplit)),
  };
}
