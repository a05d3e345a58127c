import { textOf } from '../../../../language/values/canonical.ts';
import { canonicalKey } from '../../../../language/values/canonical-key.ts';
import type { HistorySlots } from '../protocol/history-slots.ts';
import type { ProtocolValues } from '../protocol/protocol-values.ts';
import type { ProtocolChanges } from './changes.ts';
import { checkedAnswer, type Equivariant } from './equivariance.ts';

interface Recording {
  readonly state: Int32Array;
  readonly event: number;
}

/** Checks that recording an event in the history is equivariant. */
export class RecordTest {
  readonly #changes: ProtocolChanges;
  readonly #tested: Equivariant<Recording, Int32Array>;

  constructor(values: ProtocolValues, history: HistorySlots, changes: ProtocolChanges) {
    this.#changes = changes;
    // The history comes after the process states and the fault state.
    const firstSlot = values.processes.length + 1;
    const imageOf = (state: Int32Array, change: number) => {
      const image = new Int32Array(state.length);
      changes.states.imageOf(state, change, image);
      return image;
    };
    const historyText = (state: Int32Array) =>
      textOf(history.formOf((slot) => state[firstSlot + slot]!) ?? null);
    this.#tested = {
      answerTo: ({ state, event }) => history.after(state, event),
      changedInput: ({ state, event }, change) => ({
        state: imageOf(state, change),
        event: changes.images.events.image(event, change),
      }),
      changedAnswer: imageOf,
      keyOf: (state) => state.subarray(firstSlot).join(),
      placeOf: () => `${values.name}: history record`,
      inputText: ({ state, event }) =>
        `${historyText(state)} and ${canonicalKey(values.events.valueOf(event))}`,
      answerText: historyText,
    };
  }

  /** @throws ModelError if recording the event does not commute with a transformation */
  test(state: Int32Array, event: number): void {
    checkedAnswer(this.#changes, this.#tested, { state, event });
  }
}
