import { type KernelMemory, WORD } from '../kernel/kernel-memory.ts';
import type { HistoryCheck } from '../reduction/history-check.ts';
import { StepTable } from '../steps/step-answers.ts';
import type { StepConditions } from '../steps/step-conditions.ts';
import type { Steps } from '../steps/steps.ts';
import type { FaultStates } from './fault-states.ts';
import type { HistorySlots } from './history-slots.ts';
import type { LocalTransition } from './local-transitions.ts';
import type { ProcessStates } from './process-states.ts';
import type { ProtocolValues } from './protocol-values.ts';
import type { TransitionLists } from './transition-lists.ts';

interface Parts {
  readonly values: ProtocolValues;
  readonly processStates: readonly ProcessStates[];
  readonly faultStates: FaultStates;
  readonly history: HistorySlots;
  readonly conditions: StepConditions;
  readonly transitionLists: TransitionLists;
  /** The checks that reducing states does not affect the history. */
  readonly recordTests: readonly HistoryCheck[];
  /** The most messages in flight. */
  readonly mostInFlight: number;
}

/** More messages than ever are in flight. */
const UNLIMITED = 2 ** 30;

/**
 * The steps of a protocol. A row has the faults so far, the local states of all processes, their inboxes, and the slots of the history.
 *
 * The steps of a process depend on its local state and inbox; what it sends changes another inbox, and an event the history. Each of these has
 * readers of its own, so the model runs only for new combinations of the values that one of them reads.
 */
export class ProtocolSteps implements Steps {
  readonly answers: StepTable;
  readonly #memory: KernelMemory;
  readonly #parts: Parts;
  readonly #processes: number;
  readonly #width: number;
  /** For each reader what finds its answer, given its number and a row. */
  readonly #finders: ((reader: number, row: number) => number)[] = [];
  /** The reader of an inbox for each batch of messages, and that of the history for each event. */
  readonly #sendReaders = new Map<string, number>();
  readonly #eventReaders = new Map<number, number>();
  /** The slots of the history that events depend on, or write. */
  readonly #ofEvents = new Set<number>();
  #isStale = false;
  /** The number of conditions in the rows that the loops have. */
  #conditions = -1;

  constructor(memory: KernelMemory, parts: Parts) {
    this.answers = new StepTable(memory);
    this.#memory = memory;
    this.#parts = parts;
    const { kernel } = memory;
    const processes = parts.values.processes.length;
    this.#processes = processes;
    this.#width = processes + 1 + parts.history.count;
    for (let process = 0; process < processes; process++)
      this.#newReader([1 + process, 1 + processes + process], (reader, row) =>
        this.#findSteps(process, reader, row),
      );
    kernel.firstReader.value = 0;
    kernel.lastReader.value = processes;
    kernel.mostInFlight.value = Math.min(UNLIMITED, parts.mostInFlight);
  }

  #newReader(slots: Iterable<number>, find: (reader: number, row: number) => number): number {
    const reader = this.#memory.newReader(slots);
    this.#finders[reader] = find;
    return reader;
  }

  /** The slot of an inbox, and the first one of the history. */
  #inbox(process: number): number {
    return 1 + this.#processes + process;
  }

  get #firstOfHistory(): number {
    return 1 + 2 * this.#processes;
  }

  read(row: number, state = new Int32Array(this.#width)): Int32Array {
    const { slots } = this.#memory;
    const { processStates } = this.#parts;
    const count = this.#processes;
    const first = this.#memory.firstSlot(row);
    for (let process = 0; process < count; process++) {
      const local = first + 1 + process;
      state[process] = processStates[process]!.idOf(slots[local]!, slots[local + count]!);
    }
    state[count] = slots[first]!;
    for (let slot = count + 1; slot < state.length; slot++)
      state[slot] = slots[first + count + slot]!;
    return state;
  }

  write(row: number, state: Int32Array): void {
    const memory = this.#memory;
    const { slots } = memory;
    const count = this.#processes;
    const first = memory.firstSlot(row);
    for (let process = 0; process < count; process++) {
      const states = this.#parts.processStates[process]!;
      slots[first + 1 + process] = memory.fitting(states.localOf(state[process]!));
      slots[first + 1 + count + process] = memory.fitting(states.inboxOf(state[process]!));
    }
    slots[first] = memory.fitting(state[count]!);
    for (let slot = count + 1; slot < state.length; slot++)
      slots[first + count + slot] = memory.fitting(state[slot]!);
  }

  /** Components are the local states, the faults, the slots of the history, and the inboxes. */
  slotOf(component: number): number {
    const count = this.#processes;
    if (component < count) return 1 + component;
    if (component === count) return 0;
    const inHistory = component - count - 1;
    const { history } = this.#parts;
    return inHistory < history.count
      ? this.#firstOfHistory + inHistory
      : this.#inbox(inHistory - history.count);
  }

  learn(reader: number, row: number): number {
    return this.#finders[reader]!(reader, row);
  }

  #findSteps(process: number, reader: number, row: number): number {
    const memory = this.#memory;
    const { transitionLists, values } = this.#parts;
    const at = memory.firstSlot(row) + 1 + process;
    const inbox = memory.slots[at + this.#processes]!;
    const runs = transitionLists.of(process, memory.slots[at]!, inbox, (one, after) =>
      this.#write(process, one, after),
    );
    this.#renewConditions();
    return this.answers.steps(reader, row, runs, values.inboxes.envelopesOf(inbox).length);
  }

  #write(
    process: number,
    { label, local, others, event, cut }: LocalTransition,
    inbox: number,
  ): number {
    if (cut >= 0) return this.answers.rest(label, []);
    const readers = others.map(({ to, envelopes }) => this.#sendReader(to, envelopes));
    if (event >= 0) readers.push(this.#eventReader(event));
    return this.answers.rest(
      label,
      [
        [1 + process, local],
        [this.#inbox(process), inbox],
      ],
      readers,
    );
  }

  #sendReader(to: number, batch: number): number {
    const name = `${to} ${batch}`;
    const known = this.#sendReaders.get(name);
    if (known !== undefined) return known;
    const { inboxes, batches } = this.#parts.values;
    const slot = this.#inbox(to);
    const reader = this.#newReader([slot], (own, row) => {
      const inbox = this.#memory.slots[this.#memory.firstSlot(row) + slot]!;
      const after = inboxes.withSent(inbox, batches.tupleOf(batch));
      return this.answers.writes(own, row, [[slot, after]]);
    });
    this.#sendReaders.set(name, reader);
    return reader;
  }

  #eventReader(event: number): number {
    const known = this.#eventReaders.get(event);
    if (known !== undefined) return known;
    const reader = this.#newReader(this.#ofEvents, (own, row) => this.#record(event, own, row));
    this.#eventReaders.set(event, reader);
    return reader;
  }

  #record(event: number, reader: number, row: number): number {
    const { history, recordTests } = this.#parts;
    const state = this.read(row);
    for (const one of recordTests) one.test(state, event);
    const first = this.#firstOfHistory;
    const writes = history.record(state, event).map(([slot, id]) => [first + slot, id] as const);
    const before = this.#ofEvents.size;
    for (const slot of history.read) this.#ofEvents.add(first + slot);
    for (const [slot] of writes) this.#ofEvents.add(slot);
    this.#isStale ||= this.#ofEvents.size > before;
    return this.answers.writes(reader, row, writes, !this.#isStale);
  }

  settle(): void {
    if (!this.#isStale) return;
    this.#isStale = false;
    const readers = new Set(this.#eventReaders.values());
    this.#memory.forget((reader) => readers.has(reader));
    for (const reader of readers) this.#memory.setReader(reader, this.#ofEvents);
  }

  /** Empties the table of conditions after some were added. */
  #renewConditions(): void {
    const { conditions, faultStates } = this.#parts;
    if (conditions.count === this.#conditions) return;
    this.#conditions = conditions.count;
    const { kernel } = this.#memory;
    kernel.mostRoom.value = conditions.mostAdded;
    const size = WORD * faultStates.size * (conditions.mostAdded + 1);
    kernel.conditions.value = this.#memory.reserve(size);
  }

  enable(faults: number, room: number): number {
    if (room < 0) throw new Error('a state beyond the bound on messages in flight');
    const memory = this.#memory;
    const { conditions, mostRoom } = memory.kernel;
    const row = memory.keep(this.#parts.conditions.entriesFor(faults, room));
    const index = faults * (mostRoom.value + 1) + Math.min(room, mostRoom.value);
    memory.ints[(conditions.value >>> 0) / WORD + index] = row;
    return row;
  }
}
