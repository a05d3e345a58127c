import {
  firstOf,
  internPair,
  type PairInterner,
  pairInterner,
  secondOf,
} from '../memo/pair-interner.ts';

/** Interns the states of a process, or of several symmetric processes, as pairs of a local state and an inbox. */
export class ProcessStates {
  readonly #pairs: PairInterner = pairInterner();

  idOf(local: number, inbox: number): number {
    return internPair(this.#pairs, local, inbox);
  }

  localOf(stateId: number): number {
    return firstOf(this.#pairs, stateId);
  }

  inboxOf(stateId: number): number {
    return secondOf(this.#pairs, stateId);
  }
}
