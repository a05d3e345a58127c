import { firstOf, internPair, pairInterner, secondOf } from '../memo/pair-interner.ts';

/**
 * Interns the states of a process as pairs of ids: a local state and an inbox. Each process thus takes one integer in the state vector of a
 * protocol. Symmetric processes share an interner, so that their states can be exchanged.
 */
export class ProcessStates {
  readonly #pairs = pairInterner();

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
