/** The events that the proxies of `watch-fields.ts` report. */

import type { AnyFunction } from '../values/wrappers.ts';
import type { Misuse } from './misused-methods.ts';

interface FieldAccess {
  readonly name: string;
  /** The object that is accessed. */
  readonly owner: object;
  /** The running function whose caller makes the access. */
  readonly callee: AnyFunction;
}

/** An access to a field that its object lacks. */
export interface MissingField extends FieldAccess {
  readonly kind:
    | 'read'
    // `'term' in state`
    | 'existence test'
    // A Record ignores such a write.
    | 'write';
}

/** An access to an array or a collection that may not do what its author meant. */
export interface SuspectAccess extends FieldAccess {
  readonly kind: // A method that must be called. Nearly all such reads are correct, and too frequent to capture a stack for each.
    | 'method read'
    // The private fields are listed, as a deep comparison does.
    | 'listing'
    // A call with a wrong argument, or a conversion to a number.
    | 'wrong operand';
  /** Describes the misuse, or returns undefined if there was none. Call this after the function has returned. */
  readonly misuse: () => Misuse | undefined;
}

export type UnknownField = MissingField | SuspectAccess;

export interface FieldListener {
  /** @returns the value that a read gets */
  onMissing?(field: MissingField): unknown;
  /** @returns whether to correct the misuse */
  onSuspect?(access: SuspectAccess): boolean;
  /** Is called for each read of a field that exists. */
  onRead?(owner: object, name: string | symbol, member?: unknown): void;
}

/** The misuse that an access has turned out to be, once its function has returned. */
export const misuseOf = (field: UnknownField): Misuse | undefined =>
  'misuse' in field ? field.misuse() : undefined;
