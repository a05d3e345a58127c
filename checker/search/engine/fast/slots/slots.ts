/**
 * Encodes the state of a state-machine model as a vector of integers for the fast engine. Each entry, or slot, holds the interned id of a
 * field's value, or of one item of a collection. Finer slots let memoised functions depend on less of the state.
 */

import { Map as ImmutableMap, isOrdered } from 'immutable';
import { ModelError } from '../../../../language/errors.ts';
import { unknownName } from '../../../../language/suggestions.ts';
import { canonicalJson, type Json, stringifyJson } from '../../../../language/values/canonical.ts';
import { canonicalKey, fieldInKey } from '../../../../language/values/canonical-key.ts';
import { ProcessId } from '../../../../language/values/process-id.ts';
import { checkDeadline } from '../../limits/deadline.ts';
import type { KeyCounter } from '../memo/components.ts';
import { Interner } from '../memo/interner.ts';
import {
  ABSENT,
  type CollectionEntry,
  entriesOf,
  FULL,
  KeySlots,
  kindOf,
  SET,
} from './key-slots.ts';

/** A field of a state-machine model's state. A Map keyed by process ids has one slot per key. */
export interface Field {
  readonly name: string;
  /** The field's first slot. */
  readonly slot: number;
  /** The process ids that its slots stand for, in order; undefined unless the field is such a Map. */
  readonly keys: readonly ProcessId[] | undefined;
  /** Set if the collection is split into one slot for each key that it has in any state. */
  readonly split: KeySlots | undefined;
  /** Interns the values of the field's slots. */
  readonly values: Interner;
}

type State = Readonly<Record<string, unknown>>;

/** The fields whose slots do not follow from their initial values. */
export interface SlotLayout {
  /** The fields that are a single slot, whatever they contain. */
  readonly whole: readonly string[];
  /** The split collections, with their numbers of slots. */
  readonly split: Readonly<Record<string, number>>;
}

export const DEFAULT_LAYOUT: SlotLayout = { whole: [], split: {} };

/** Restarts a search with other slots for some fields. */
export class LayoutChange extends ModelError {
  /** The number of slots that each of these fields needs; infinite if it must become a single slot. */
  readonly capacities: SlotLayout['split'];

  /** @param location starts the message, so that the error passes through a model call unchanged */
  constructor(location: string, capacities: SlotLayout['split']) {
    super(`${location} needs other slots for ${Object.keys(capacities).join(', ')}.`);
    this.capacities = capacities;
  }
}

/** The change that makes a field a single slot. */
export const toSingleSlot = (location: string, field: string): LayoutChange =>
  new LayoutChange(location, { [field]: Infinity });

/** The slots of one model, and the interned values of each. */
export class Slots {
  readonly model: string;
  readonly layout: SlotLayout;
  readonly fields: readonly Field[];
  readonly fieldNames: readonly string[];
  readonly count: number;
  readonly keyCounter: KeyCounter = { count: 0 };
  readonly #byName: ReadonlyMap<string, Field>;

  constructor(model: string, initial: readonly State[], layout = DEFAULT_LAYOUT) {
    const first = initial[0];
    if (first === undefined) throw new ModelError(`${model}: there is no initial state.`);
    this.model = model;
    this.layout = layout;
    let slot = 0;
    this.fields = Object.entries(first).map(([name, value]) => {
      const kind = Object.hasOwn(layout.split, name) ? kindOf(value) : undefined;
      const split = kind && new KeySlots(kind, layout.split[name]!, this.keyCounter);
      const keys = split || layout.whole.includes(name) ? undefined : processMapKeys(value);
      const field = { name, slot, keys, split, values: new Interner() };
      // Id 0 stands for an absent key.
      if (split) field.values.reserve();
      slot += widthOf(field);
      return field;
    });
    this.fieldNames = Object.keys(first);
    this.count = slot;
    this.#byName = new Map(this.fields.map((field) => [field.name, field]));
  }

  get hasSplitSet(): boolean {
    return this.fields.some(({ split }) => split?.kind === SET);
  }

  fieldNamed(name: string): Field | undefined {
    return this.#byName.get(name);
  }

  /** Whether the field names, or the canonical key of any interned value, contain all these substrings. */
  hasKeyContaining(parts: readonly string[]): boolean {
    const fieldKeys = this.fieldNames.map((name) => fieldInKey(name));
    return (
      parts.every((part) => fieldKeys.includes(part)) ||
      this.fields.some(
        ({ values, split }) =>
          values.hasKeyContaining(parts) ||
          split?.keys.some((key) => parts.every((part) => canonicalKey(key).includes(part))),
      )
    );
  }

  /** @throws ModelError if the state's fields differ from those of the first initial state */
  vectorOf(state: State): readonly number[] {
    checkDeadline();
    const names = this.fieldNames.toSorted().join();
    if (Object.keys(state).sort().join() !== names)
      throw new ModelError(
        `${this.model}: one initial state has the fields ${Object.keys(state).join()}, but another has ${names}. Give all initial states the same fields.`,
      );
    return this.fields
      .flatMap(({ name }) => this.writes('initial state', name, state[name]))
      .filter((_, index) => index % 2 === 1);
  }

  /**
   * The writes that assign a value to a field, as alternating slots and ids.
   * @throws ModelError if there is no such field
   * @throws LayoutChange if the value does not fit the field's slots
   */
  writes(location: string, name: string, value: unknown): readonly number[] {
    const field = this.fieldNamed(name);
    if (field === undefined)
      throw new ModelError(
        `${location} changes ${name}, which the initial state does not have. ${unknownName('field', name, this.fieldNames)} If it is optional, begin with ${name}: undefined.`,
      );
    const { keys, slot, values, split } = field;
    if (split !== undefined) {
      if (kindOf(value) !== split.kind) throw toSingleSlot(location, name);
      const ids = new Map(entriesOf(value).map((entry) => writeOf(location, field, entry)));
      const writes: number[] = [];
      for (let index = slot; index < slot + split.capacity; index++)
        writes.push(index, ids.get(index) ?? 0);
      return writes;
    }
    if (keys === undefined) return [slot, values.idOf(value)];
    const hasSameSize = isUnorderedMap(value) && value.size === keys.length;
    if (!hasSameSize || !keys.every((key) => value.has(key))) throw toSingleSlot(location, name);
    return keys.flatMap((key, index) => [slot + index, values.idOf(value.get(key))]);
  }

  /** The canonical JSON of a field, given the id of each slot. */
  jsonOf(field: Field, idOf: (slot: number) => number): Json {
    const { keys, slot, values, split } = field;
    if (split !== undefined) {
      const entries = split.keys.flatMap((key, index): CollectionEntry[] => {
        const id = idOf(slot + index);
        return id === 0 ? [] : [[key, values.valueOf(id)]];
      });
      return canonicalJson(split.kind.make(entries));
    }
    if (keys === undefined) return values.jsonOf(idOf(slot));
    const entries = keys.map((key, index): [Json, Json] => [
      canonicalJson(key),
      values.jsonOf(idOf(slot + index)),
    ]);
    return { '#map': entries.sort(([a], [b]) => (stringifyJson(a) < stringifyJson(b) ? -1 : 1)) };
  }
}

export const widthOf = ({ keys, split }: Field): number => split?.capacity ?? keys?.length ?? 1;

/**
 * The write that stores an entry in a split field.
 * @throws LayoutChange if there is no slot for the key
 */
export function writeOf(
  location: string,
  field: Field,
  [key, item]: CollectionEntry,
): [number, number] {
  const { name, slot, values } = field;
  const split = field.split!;
  const index = split.assign(key);
  if (index === FULL) throw new LayoutChange(location, { [name]: Math.max(1, 2 * split.capacity) });
  if (index < 0) throw toSingleSlot(location, name);
  return [slot + index, item === ABSENT ? 0 : values.idOf(item)];
}

const isUnorderedMap = (value: unknown): value is ImmutableMap<unknown, unknown> =>
  ImmutableMap.isMap(value) && !isOrdered(value);

/** The keys of a non-empty Map whose keys are all process ids, in the order of the Map; undefined for any other value. */
export function processMapKeys(value: unknown): readonly ProcessId[] | undefined {
  if (!isUnorderedMap(value) || value.size === 0) return undefined;
  const keys: readonly unknown[] = [...value.keys()];
  const ids = keys.filter((key) => key instanceof ProcessId);
  return ids.length === keys.length ? ids : undefined;
}
