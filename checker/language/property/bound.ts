/** Bounds (state constraints), which keep the state space of a model finite. */

import { minBy } from '../collections.ts';
import { describeValue } from '../errors.ts';
import { UNLIMITED, type Unlimited } from '../model/parameters.ts';
import type { Subject } from '../model/subject.ts';
import { a, aFunction, aNumber, aString, either, validateArguments } from '../validators.ts';
import { isRising, Rising } from '../values/rising.ts';
import { definedBy } from '../values/wrappers.ts';

/**
 * A state constraint: transitions into states beyond its limit are pruned, and counted in the report. The limit is a
 * parameter of the spec, so `--set maxTerm=3` changes it, and `--set maxTerm=unlimited` lifts it.
 */
export interface Bound<S extends Subject> {
  /** Never set. It only carries the types of the model. */
  readonly subject?: (subject: S) => void;
  readonly limit: number | Unlimited;
  readonly measure: Measure;
  /** For a bound that is built into the model, describes the limit for reports. */
  readonly describe?: (limit: number) => string;
}

/**
 * The quantity that a bound limits: a measure of each local state of a role or of the whole state, the messages in flight, or the range or
 * the highest number of a family of rising numbers.
 */
export type Measure =
  | { readonly type: 'each'; readonly role: string; readonly compute: (local: unknown) => number }
  | { readonly type: 'state'; readonly compute: (state: unknown, world: unknown) => number }
  | { readonly type: 'in-flight' }
  /** The greatest number of a family in the state minus its smallest one, or minus 0 if `fromFirst`. */
  | { readonly type: 'range'; readonly family: string; readonly fromFirst: boolean }
  /** The greatest number of a family in the local states and the messages. A single step shows whether it exceeds this. */
  | { readonly type: 'highest'; readonly family: string };

export const aLimit = either(
  "a number or 'unlimited'",
  aNumber,
  a('', (value) => value === UNLIMITED),
);

/** A number; a rising one is measured by its distance from 0. */
type Size = number | Rising;

/** @throws TypeError if the size is not a number: the bound would never prune a transition */
function toNumber(size: Size): number {
  const number = isRising(size) ? Rising.numberOf(size) : size;
  if (typeof number === 'number' && !Number.isNaN(number)) return number;
  throw new TypeError(
    `its measure returned ${number === undefined ? 'undefined' : describeValue(number)}, which is not a number.`,
  );
}

/**
 * Bounds a number in each process of a role.
 *
 * `maxTerm: atMost(3, 'server', ({ term }) => term)`
 *
 * @param limit the highest value allowed
 * @param role the name of the role
 * @param measure computes the number from the local state of one process
 */
export const atMost = <S extends Subject, R extends keyof S['locals'] & string>(
  limit: number | Unlimited,
  role: R,
  measure: (local: S['locals'][R]) => Size,
): Bound<S> => {
  const expected = { limit: aLimit, role: aString, measure: aFunction };
  validateArguments('atMost', expected, { limit, role, measure });
  // A spec only accepts bounds of its own model, so the type of the local state can be erased.
  const compute = (local: unknown) => toNumber((measure as (local: unknown) => Size)(local));
  return {
    limit,
    measure: { type: 'each', role, compute: definedBy(compute, measure) },
  };
};

/**
 * Bounds a number that is computed from the whole state.
 *
 * `entries: atMostOverall(5, ({ server }) => totalLength(server))`
 *
 * @param limit the highest value allowed
 * @param measure computes the number from the same arguments as a predicate receives
 */
export const atMostOverall = <S extends Subject>(
  limit: number | Unlimited,
  measure: (state: S['view'], world: S['world']) => Size,
): Bound<S> => {
  validateArguments('atMostOverall', { limit: aLimit, measure: aFunction }, { limit, measure });
  // As in `atMost`, the types can be erased.
  const compute = (state: unknown, world: unknown) =>
    toNumber((measure as (state: unknown, world: unknown) => Size)(state, world));
  return {
    limit,
    measure: { type: 'state', compute: definedBy(compute, measure) },
  };
};

/**
 * Bounds the number of messages that have been sent but not yet received.
 * @param limit the highest number allowed in the whole network
 */
export const messagesInFlight = <S extends Subject>(limit: number | Unlimited): Bound<S> => {
  validateArguments('messagesInFlight', { limit: aLimit }, { limit });
  return { limit, measure: { type: 'in-flight' } };
};

/** The index of the tightest bound on the messages in flight, which makes any other redundant, or -1. */
export function inFlightBoundIndex(
  bounds: readonly { readonly limit: number; readonly measure: { readonly type: string } }[],
): number {
  const tightest = minBy(
    bounds.filter(({ measure }) => measure.type === 'in-flight'),
    ({ limit }) => limit,
  );
  return tightest ? bounds.indexOf(tightest) : -1;
}
