/**
 * Supplies the transitions of a state-machine model to the WebAssembly kernel. The kernel memoises the steps of each group of actions in a
 * step table, keyed by the slots (value ids) that they touch. This file computes missing entries, and chooses the groups.
 */

import { pairsOf } from '../../../language/collections.ts';
import { type KernelMemory, WORD } from '../kernel/kernel-memory.ts';
import {
  componentsReadBy,
  countComponentsReadBy,
  readsOnly,
  sizeOf,
} from '../memo/decision-tree.ts';
import { sizeLimits } from '../size-limits.ts';
import { type Slots, widthOf } from '../slots/slots.ts';
import { StepResults } from '../steps/step-results.ts';
import type { Steps } from '../steps/steps.ts';
import type { MemoisedAction } from './memoised-action.ts';

/** Adjacent actions that share a step table, with the slots that they read or write. */
interface Group {
  readonly actions: readonly number[];
  readonly slots: ReadonlySet<number>;
  /** The total size of the actions' read and write sets when they were last found to lie within `slots`. */
  touched?: number;
}

/** A row, the kernel's encoding of a state, holds the state vector from slot 1 on. Slot 0, the fault state of a protocol, is always 0. */
export class SystemSteps implements Steps {
  readonly results: StepResults;
  readonly #memory: KernelMemory;
  readonly #actions: readonly MemoisedAction[];
  readonly #slots: Slots;
  readonly #width: number;
  /** A buffer for `computeResult`. Allocating an array for each miss would cost 5% of the time. */
  readonly #state: Int32Array<ArrayBuffer>;
  /** The slots that each action has written so far. */
  readonly #writeSets: readonly Set<number>[];
  #groups: readonly Group[] = [];
  #isStale = true;
  #misses = 0;

  constructor(memory: KernelMemory, actions: readonly MemoisedAction[], slots: Slots) {
    this.results = new StepResults(memory);
    this.#memory = memory;
    this.#actions = actions;
    this.#slots = slots;
    this.#width = slots.count;
    this.#state = new Int32Array(slots.count);
    this.#writeSets = actions.map(() => new Set());
    memory.kernel.guards.value = memory.reserve(WORD);
  }

  read(row: number, state = new Int32Array(this.#width)): Int32Array {
    const { slots } = this.#memory;
    const first = this.#memory.firstSlot(row) + 1;
    for (let slot = 0; slot < state.length; slot++) state[slot] = slots[first + slot]!;
    return state;
  }

  write(row: number, state: Int32Array): void {
    const first = this.#memory.firstSlot(row) + 1;
    for (let slot = 0; slot < this.#width; slot++)
      this.#memory.slots[first + slot] = this.#memory.checkedId(state[slot]!);
  }

  slotOf(component: number): number {
    return component + 1;
  }

  /** The kernel attaches a guard (an enabling condition) to each step. Here all steps share one, which always holds. */
  evaluateGuards(): number {
    const guards = this.#memory.storeInts([1]);
    this.#memory.ints[(this.#memory.kernel.guards.value >>> 0) / WORD] = guards;
    return guards;
  }

  computeResult(table: number, row: number): number {
    const group = this.#groups[table - this.#memory.kernel.firstStepTable.value]!;
    const { actions, slots } = group;
    const state = this.read(row, this.#state);
    const { keyCounter } = this.#slots;
    const keys = keyCounter.count;
    const payloads: number[] = [];
    for (const action of actions) this.#addSteps(action, state, slots.size, payloads);
    // No existing entry has read the slot of a new key. The results already looked up for this batch of states stay valid, as its states
    // lack the key.
    if (keyCounter.count !== keys) this.#memory.clearTables(() => true);
    const isKnown = keyCounter.count === keys && this.#staysWithin(group);
    const misses = ++this.#misses;
    const isDue = misses >= sizeLimits.firstGrouping && (misses & (misses - 1)) === 0;
    if (!isKnown || isDue) this.#isStale = true;
    const guardedSteps = payloads.length === 0 ? [] : [{ guard: 0, payloads }];
    return this.results.steps(table, row, guardedSteps, 0, isKnown);
  }

  /** Whether the actions of a group have read and written only its slots. */
  #staysWithin(group: Group): boolean {
    const { actions, slots } = group;
    let accessCount = 0;
    for (const action of actions)
      accessCount +=
        countComponentsReadBy(this.#actions[action]!.tree) + this.#writeSets[action]!.size;
    if (accessCount === group.touched) return true;
    const isWithin = actions.every(
      (action) =>
        readsOnly(this.#actions[action]!.tree, slots) &&
        [...this.#writeSets[action]!].every((slot) => slots.has(slot)),
    );
    if (isWithin) group.touched = accessCount;
    return isWithin;
  }

  /** @param slots the size of the read set of the action's group */
  #addSteps(number: number, state: Int32Array, slots: number, payloads: number[]): void {
    const action = this.#actions[number]!;
    const { tree, label } = action;
    // If the action reads everything that its group reads, the kernel's memo table already covers it.
    const isStored = sizeOf(tree) < sizeLimits.minEntries || countComponentsReadBy(tree) < slots;
    for (const writes of action.evaluate(state, isStored)) {
      const pairs = pairsOf(writes);
      for (const [slot] of pairs) this.#writeSets[number]!.add(slot);
      const inRow = pairs.map(([slot, id]) => [slot + 1, id] as const);
      payloads.push(this.results.payload(label, inRow));
    }
  }

  #slotsOf(action: number): readonly number[] {
    return [...componentsReadBy(this.#actions[action]!.tree), ...this.#writeSets[action]!];
  }

  beforeBlock(): void {
    if (this.#memory.resultBytes > sizeLimits.tableBytes) this.results.clear();
    if (!this.#isStale) return;
    this.#isStale = false;
    const groups = this.#groupActions();
    const isSame = ({ actions, slots }: Group, index: number) =>
      this.#groups[index]?.actions.length === actions.length &&
      this.#groups[index].slots.size === slots.size;
    if (groups.length === this.#groups.length && groups.every(isSame)) return;
    const memory = this.#memory;
    const { firstStepTable, endStepTable } = memory.kernel;
    const [first, last] = [firstStepTable.value, endStepTable.value];
    memory.clearTables((table) => table >= first && table < last);
    const tables = groups.map(({ slots }) =>
      memory.newMemoTable([...slots].map((slot) => slot + 1)),
    );
    this.#groups = groups;
    firstStepTable.value = tables[0] ?? 0;
    endStepTable.value = (tables.at(-1) ?? -1) + 1;
  }

  /** Groups adjacent actions while their slots have few combinations of values, so that a state needs few look-ups and most of them hit. */
  #groupActions(): readonly Group[] {
    const sizes = this.#slots.fields.flatMap((field) =>
      Array<number>(widthOf(field)).fill(field.values.size),
    );
    const groups: { actions: number[]; slots: Set<number> }[] = [];
    for (const action of this.#actions.keys()) {
      const actionSlots = this.#slotsOf(action);
      const last = groups.at(-1);
      const slots = new Set([...(last?.slots ?? []), ...actionSlots]);
      let combinations = 1;
      for (const slot of slots) combinations *= Math.max(1, sizes[slot]!);
      if (last && (slots.size === last.slots.size || combinations <= sizeLimits.combinations)) {
        last.actions.push(action);
        last.slots = slots;
      } else groups.push({ actions: [action], slots: new Set(actionSlots) });
    }
    return groups;
  }
}
