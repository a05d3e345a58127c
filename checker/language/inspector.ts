import type { SourceLocation } from './findings/source-location.ts';

/**
 * Reveals closure variables, private fields and other things that JavaScript hides from reflection, so that hidden state can be detected.
 * It is injected, because it needs Node.js and this layer also runs in a browser.
 */
export interface Inspector {
  /** The names of an object's private fields and internal slots. */
  hiddenSlotsOf(object: object): readonly string[];
  /** The variables that a function uses from enclosing functions and modules, or the private fields of an object. */
  hiddenVariablesOf(holder: object): readonly HiddenVariable[];
  isProxy(object: object): boolean;
  /** The source location of a user's function, if it is known. */
  locationOf(run: object): SourceLocation | undefined;
  /** Watches synchronous code until the returned function is called, which describes any timer or callback that the code has scheduled. */
  watchPendingWork(): () => string | undefined;
}

export interface HiddenVariable {
  readonly name: string;
  readonly value: unknown;
  /** Whether the function or object that holds it may assign to it. */
  readonly isAssigned: boolean;
  /** The values that its holder compares by identity: its own, or those of its fields. */
  readonly compared: readonly unknown[];
}

let current: Inspector | undefined;

/** Called by the search, which runs only in Node.js. */
export function provideInspector(inspector: Inspector): void {
  current = inspector;
}

/** Undefined in a browser. */
export const currentInspector = (): Inspector | undefined => current;

/** The outer variables that a value uses, if it is a function. */
export const closureVariablesOf = (value: unknown): readonly HiddenVariable[] =>
  (typeof value === 'function' && current?.hiddenVariablesOf(value)) || [];
