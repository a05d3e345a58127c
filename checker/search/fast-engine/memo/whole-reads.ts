/** Explains why a function reads all slots of a split collection, for the hint about a function that memoisation does not help. */

import { formatLocation, type SourceLocation } from '../../../language/findings/source-location.ts';
import { callerLocation } from '../../../language/findings/stack.ts';

/** Something in the source of a model, such as `"push"` or `a while statement`. */
export interface Construct {
  readonly name: string;
  readonly location: SourceLocation | undefined;
}

/** Whether a function's callbacks may be called speculatively, or else a slow function that finds the construct that prevents it. */
export type Speculation = 'allowed' | (() => Construct);

/** The reads of whole collections by one function. */
export class WholeReads {
  count = 0;
  /** Describes a recent read, in a sentence. */
  explain: (() => string) | undefined;
  /** For each collection from which the function's `forEach` selects, the expression that would read one key at a time. */
  readonly selectors = new Map<string, string>();

  /** @param speculation that of the function, if it decides whether the operation reads everything */
  record(collection: string, operation: string, speculation?: Speculation): void {
    this.count++;
    // Capturing a stack is slow, so this does it only when the count has doubled.
    if ((this.count & (this.count - 1)) !== 0) return;
    const locate = callerLocation();
    const selector = this.selectors.get(collection);
    const remedy = selector
      ? ` It is faster if forEach selects exactly ${selector}, and the action tests any condition.`
      : '';
    this.explain = () =>
      typeof speculation === 'function'
        ? `It reads all of ${collection}, because Holds cannot rule out a side effect or an endless computation in ${describe(speculation())}.${remedy}`
        : `It reads all of ${collection}, because of ${describe({ name: operation, location: locate() })}.${remedy}`;
  }
}

const describe = ({ name, location }: Construct): string =>
  location === undefined ? name : `${name} at ${formatLocation(location)}`;
