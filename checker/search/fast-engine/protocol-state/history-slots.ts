/** Stores a protocol's history (ghost) variable in slots of the fast engine's state vector, and memoises how each event updates it. */

import { pairsOf, range } from '../../../language/collections.ts';
import type { ModelError } from '../../../language/errors.ts';
import type { ProtocolInstance } from '../../../language/model/instance.ts';
import type { Json } from '../../../language/values/canonical.ts';
import { isPlain } from '../../../language/values/canonical-key.ts';
import { formatModelValue } from '../../../language/values/format.ts';
import type { SlotLayout } from '../../engine/slot-layout.ts';
import { initialStepCombinations } from '../../semantics/process-step.ts';
import { type Components, type Reader, RenumberedReader } from '../memo/components.ts';
import { componentsReadBy } from '../memo/decision-tree.ts';
import type { Interner } from '../memo/interner.ts';
import { Memo } from '../memo/memo.ts';
import type { ModelCalls, ModelFunction } from '../memo/model-calls.ts';
import { type Field, Slots, toSingleSlot, widthOf } from '../slots/slots.ts';
import { trackedState } from '../slots/tracked-state.ts';
import { formatWrites, type Writes, writesOf } from '../slots/writes.ts';

/** The inputs of a history variable's `record`: the event, followed by the slots of the history. */
class EventComponents implements Components {
  /** Set this before calling `idOf`. */
  event = 0;
  readonly #firstSlot: number;

  /** @param firstSlot the offset of the history in a state vector */
  constructor(firstSlot: number) {
    this.#firstSlot = firstSlot;
  }

  idOf(vectors: Int32Array, index: number, component: number): number {
    return component === 0 ? this.event : vectors[index + this.#firstSlot + component - 1]!;
  }

  // The slots of a history have no fields.
  fieldOf(id: number): number {
    return id;
  }

  storeField(): void {}
}

/** The name of the only field of a history that is not a plain object. */
const WHOLE = 'history';

/** The names of the fields of a plain object; undefined for any other value. */
const fieldNames = (value: unknown): string | undefined =>
  isPlain(value) ? JSON.stringify(Object.keys(value).sort()) : undefined;

/**
 * Divides a history variable into slots, like the state of a state-machine model: a plain object by field, a Map of process ids by key, and
 * any other value as one slot. The model's `record` is memoised by the event and the slots that it reads.
 */
export class HistorySlots {
  readonly count: number;
  readonly #slots: Slots | undefined;
  /** The field names, if the history is always a plain object with the same fields. */
  readonly #names: string | undefined;
  readonly #initial: readonly Readonly<Record<string, unknown>>[];
  readonly #record: Memo | undefined;
  readonly #events: EventComponents;
  readonly #firstSlot: number;
  /** The writes of events, indexed by the results of `#record`. */
  readonly #writes: Writes[] = [];
  readonly #writtenSlots = new Set<number>();
  readonly #eventValues: Interner;
  /** The errors of `failingEvent`, by event. */
  readonly #failures = new Map<number, ModelError>();

  constructor(
    protocol: ProtocolInstance,
    events: Interner,
    calls: ModelCalls,
    layout?: SlotLayout,
  ) {
    const { name: model, history, processes } = protocol;
    const initial =
      history === undefined
        ? []
        : initialStepCombinations(protocol).map((starts) =>
            history.initial(starts.map(({ next }) => next)),
          );
    const names = fieldNames(initial[0]);
    const isDivided =
      !layout?.whole.includes(WHOLE) && initial.every((value) => fieldNames(value) === names);
    this.#names = isDivided ? names : undefined;
    this.#initial = initial.map((value) => (this.#isObject ? Object(value) : { [WHOLE]: value }));
    const slots = history === undefined ? undefined : new Slots(model, this.#initial, layout);
    this.#slots = slots;
    // The history follows the processes and the fault state.
    this.#firstSlot = processes.length + 1;
    this.#events = new EventComponents(this.#firstSlot);
    this.#eventValues = events;
    if (history !== undefined && slots !== undefined) {
      const location = `${model}: history record`;
      const modelFunction: ModelFunction<Writes> = {
        location,
        keyOf: String,
        textOf: (writes) => formatWrites(slots, writes),
        isBuiltIn: history.isBuiltIn,
      };
      this.#record = new Memo(this.#events, (reader) => {
        const event = reader.read(0);
        // Component 0 is the event.
        const record = () =>
          history.record(this.value(new RenumberedReader(reader, 1)), events.inputOf(event));
        const writes = calls.call(
          modelFunction,
          () => this.#writesOf(location, slots, record()),
          () => `a history and ${formatModelValue(events.valueOf(event))}`,
        );
        for (const [slot] of pairsOf(writes)) this.#writtenSlots.add(slot);
        return this.#writes.push(writes) - 1;
      });
    }
    this.count = slots?.count ?? 0;
  }

  get #isObject(): boolean {
    return this.#names !== undefined;
  }

  /** The history's slots in the initial state with this index in `initialStepCombinations`. */
  initial(index: number): readonly number[] {
    return this.#slots?.vectorOf(this.#initial[index]!) ?? [];
  }

  /** The slots of any value that the history can have. */
  slotsOf(history: unknown): readonly number[] {
    return this.#slots?.vectorOf(this.#isObject ? Object(history) : { [WHOLE]: history }) ?? [];
  }

  get fields(): readonly Field[] {
    return this.#slots?.fields ?? [];
  }

  hasKeyContaining(substrings: readonly string[]): boolean {
    return this.#slots?.hasKeyContaining(substrings) ?? false;
  }

  /** The event of a step whose note has failed. Recording it throws the error, or a similar one, so that symmetric steps share their event. */
  failingEvent(role: string, error: ModelError): number {
    const event = this.#eventValues.idOf(`<${error.constructor.name} in the note of ${role}>`);
    if (!this.#failures.has(event)) this.#failures.set(event, error);
    return event;
  }

  /** A copy of a state with the event recorded in its history. */
  after(state: Int32Array, event: number): Int32Array {
    const next = state.slice();
    for (const [slot, id] of this.record(state, event)) next[this.#firstSlot + slot] = id;
    return next;
  }

  /** The slots of the history that an event changes, with their new ids. */
  record(state: Int32Array, event: number): readonly (readonly [slot: number, id: number])[] {
    if (this.#failures.has(event)) throw this.#failures.get(event);
    this.#events.event = event;
    return this.#record === undefined ? [] : pairsOf(this.#writes[this.#record.evaluate(state)]!);
  }

  /** The slots that `record` has read so far. */
  get read(): readonly number[] {
    const components = this.#record === undefined ? [] : componentsReadBy(this.#record.tree);
    // Component 0 is the event.
    return components.flatMap((component) => (component === 0 ? [] : component - 1));
  }

  /**
   * The slots on which the tests of a reduction have depended so far. A call on a permuted history reads and writes other keys of a Map
   * than the state has in those slots, so these are all slots of each field that any call has used.
   */
  get tested(): readonly number[] {
    const used = new Set([...this.read, ...this.#writtenSlots]);
    return this.fields
      .map((field) => range(field.slot, field.slot + widthOf(field)))
      .filter((slots) => slots.some((slot) => used.has(slot)))
      .flat();
  }

  /** The history as a read-tracking value. Component 0 of `reader` must be its first slot. */
  value(reader: Reader): unknown {
    if (this.#slots === undefined) return undefined;
    const state = trackedState(this.#slots, reader);
    return this.#isObject ? state : Reflect.get(state, WHOLE);
  }

  jsonOf(idOf: (slot: number) => number): Json | undefined {
    const fields = (this.#slots?.fields ?? []).map(
      (field) => [field.name, this.#slots?.jsonOf(field, idOf) ?? null] as const,
    );
    if (this.#isObject) return Object.fromEntries(fields);
    return fields[0]?.[1];
  }

  /** @throws LayoutChange if the history stops being a plain object, or gains or loses a field */
  #writesOf(location: string, slots: Slots, next: unknown): Writes {
    if (this.#isObject && fieldNames(next) !== this.#names) throw toSingleSlot(location, WHOLE);
    return writesOf(slots, location, this.#isObject ? Object(next) : { [WHOLE]: next });
  }
}
