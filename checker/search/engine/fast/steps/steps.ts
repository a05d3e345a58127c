import type { KernelHost } from '../kernel/kernel.ts';
import type { StepTable } from './step-answers.ts';

/** A step from a given state: its label, and the state that it leads to, as a vector. */
export interface Successor {
  readonly label: number;
  readonly state: Int32Array;
}

/** The steps of a model, as the loops of a search need them, and the form that its states have there. */
export interface Steps extends KernelHost {
  readonly answers: StepTable;
  /** The state in a row, as a vector. */
  read(row: number, into?: Int32Array): Int32Array;
  /** Writes a state into a row, without its key. @throws TooNarrow if the number of a value does not fit */
  write(row: number, state: Int32Array): void;
  /** The slot of a row that has a component of the state. */
  slotOf(component: number): number;
  /** Called between two blocks of states: only then may readers change. */
  settle(): void;
}
