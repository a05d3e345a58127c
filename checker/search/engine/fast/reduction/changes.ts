import type { ModelError } from '../../../../language/errors.ts';
import type { ProtocolImages } from './protocol-images.ts';

/**
 * Changes of states that must make no difference to a model: renamings of symmetric ids, or shifts of rising numbers.
 * They are numbered; change 0 leaves everything as it is.
 */
export interface Changes {
  /** The changes that are tested. */
  readonly samples: readonly number[];
  /** Whether `samples` are all changes but 0. Then the images of a tested input need no test of their own. */
  readonly isExhaustive: boolean;
  /** The number of changes that `testAll` adds to the samples. */
  readonly untested: number;
  /** Extends the samples to all changes, or up to a limit if there are infinitely many. */
  testAll(): void;
  /** Whether the initial states must be invariant too. */
  readonly keepsInitial: boolean;
  /** In a report, follows an answer that was translated back to the names or numbers of the unchanged input. */
  readonly translated: string;
  /**
   * Describes a function that does not commute with a change.
   * @param showsBy whether the function does not commute with another change either
   */
  faultOf(change: number, showsBy: (change: number) => boolean): Fault;
}

/** The parts of an error message that depend on the kind of change. */
export interface Fault {
  /** What the function does, such as `treats a and b differently, though symmetric`. */
  readonly fault: string;
  /** What was done to the input, such as `renamed (a is now b, b is now a)`. */
  readonly how: string;
  readonly remedy: string;
  readonly ErrorClass: typeof ModelError;
}

/** Changes of the states of a protocol. */
export interface ProtocolChanges extends Changes {
  readonly images: ProtocolImages;
  readonly states: {
    /** Writes the changed state into `into`. */
    imageOf(state: Int32Array, change: number, into: Int32Array): unknown;
  };
}
