/**
 * Supplies the transitions of a state-machine model to the WebAssembly kernel. The kernel memoises the steps of each group of actions in a
 * step table, keyed by the slots (value ids) that they touch. This file computes missing entries, and chooses the groups.
 */

import { type KernelMemory, WORD } from '../kernel/kernel-memory.ts';
import { Bypass } from '../memo/bypass.ts';
import {
  componentsReadBy,
  countComponentsReadBy,
  readsOnly,
  sizeOf,
} from '../memo/decision-tree.ts';
import type { ModelCalls } from '../memo/model-calls.ts';
import { sizeLimits } from '../size-limits.ts';
import { type Slots, widthOf } from '../slots/slots.ts';
import { StepResults } from '../steps/step-results.ts';
import type { Steps } from '../steps/steps.ts';
import type { MemoisedAction } from './memoised-action.ts';

/** The misses per state from which an action is called directly. That saves less if it still needs proxies for some collections. */
const MAX_MISS_RATE = { plain: 1 / 3, withProxies: 0.8 };

/** A restart with wider slots repeats all direct calls, so their ids must fit this many times over, which brings the restart forward. */
const ID_HEADROOM = 16;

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
  readonly #calls: ModelCalls;
  readonly #bypasses: readonly Bypass[];
  /** The number of states in all blocks so far, and in the current one. */
  #states = 0;
  #blockSize = 0;
  /** The size of the results that no table refers to. */
  #transientBytes = 0;

  constructor(
    memory: KernelMemory,
    actions: readonly MemoisedAction[],
    slots: Slots,
    calls: ModelCalls,
  ) {
    const hasProxies = slots.fields.some(({ keys, split }) => keys || split);
    this.#bypasses = actions.map(
      () => new Bypass(MAX_MISS_RATE[hasProxies ? 'withProxies' : 'plain']),
    );
    this.#calls = calls;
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
    const { directRuns } = this.#calls;
    const { resultBytes } = this.#memory;
    for (const action of actions) this.#addSteps(action, state, slots.size, payloads);
    // No existing entry has read the slot of a new key. The results already looked up for this batch of states stay valid, as its states
    // lack the key.
    if (keyCounter.count !== keys) this.#memory.clearTables(() => true);
    // A direct call may have read any slot.
    const isTracked = this.#calls.directRuns === directRuns;
    const isKnown = isTracked && keyCounter.count === keys && this.#staysWithin(group);
    const misses = ++this.#misses;
    const isDue = misses >= sizeLimits.firstGrouping && (misses & (misses - 1)) === 0;
    if ((isTracked && !isKnown) || isDue) this.#isStale = true;
    const guardedSteps = payloads.length === 0 ? [] : [{ guard: 0, payloads }];
    const address = this.results.steps(table, row, guardedSteps, 0, isKnown);
    if (!isKnown) this.#transientBytes += this.#memory.resultBytes - resultBytes;
    return address;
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
    const bypass = this.#bypasses[number]!;
    const isDirect = bypass.isActive && this.#blockSize > 0 && this.#calls.budget.allowsDirectCalls;
    // If the action reads everything that its group reads, the kernel's memo table already covers it.
    const isStored =
      !isDirect && (sizeOf(tree) < sizeLimits.minEntries || countComponentsReadBy(tree) < slots);
    const { runs } = this.#calls;
    const alternatives = isDirect
      ? action.evaluateDirectly(state)
      : action.evaluate(state, isStored);
    if (this.#calls.runs > runs && this.#blockSize > 0) bypass.recordCall(this.#states);
    for (const writes of alternatives) {
      const inRow: [slot: number, id: number][] = [];
      for (let index = 0; index < writes.length; index += 2) {
        const slot = writes[index]!;
        const id = writes[index + 1]!;
        if (!isDirect) this.#writeSets[number]!.add(slot);
        else if (this.#memory.slotSize === 2) this.#memory.checkedId(ID_HEADROOM * id);
        inRow.push([slot + 1, id]);
      }
      payloads.push(this.results.payload(label, inRow));
    }
  }

  #slotsOf(action: number): readonly number[] {
    return [...componentsReadBy(this.#actions[action]!.tree), ...this.#writeSets[action]!];
  }

  /** Frees the results when they reach their limit, or sooner if hardly any of them can be used again. */
  #freeResults(): void {
    const { resultBytes } = this.#memory;
    const isMostlyTransient = this.#transientBytes > 0.75 * resultBytes;
    if (resultBytes <= sizeLimits.tableBytes / (isMostlyTransient ? 8 : 1)) return;
    this.results.clear();
    this.#transientBytes = 0;
  }

  beforeBlock(newStates: number): void {
    this.#states += newStates;
    this.#blockSize = newStates;
    this.#freeResults();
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
      const isSmall = slots.size === last?.slots.size || combinations <= sizeLimits.combinations;
      // An action that misses would make its whole group miss.
      const misses = this.#bypasses[action]!.hasFailedTrial;
      if (last && misses === this.#bypasses[action - 1]!.hasFailedTrial && (misses || isSmall)) {
        last.actions.push(action);
        last.slots = slots;
      } else groups.push({ actions: [action], slots: new Set(actionSlots) });
    }
    return groups;
  }
}
