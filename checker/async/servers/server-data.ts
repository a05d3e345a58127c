/** The data of real servers as properties see it, and hidden metadata, such as a key's type, for `keyDetails` and traces. */

import { ModelError } from '../../language/errors.ts';
import { aString, validateArguments } from '../../language/validators.ts';

/** The committed rows of each table. */
export type Tables = Readonly<Record<string, readonly Readonly<Record<string, unknown>>[]>>;

type Fields = Readonly<Record<string, string>>;

/** The value of each key: a string, the members of a list, set or sorted set, the ids of a stream, or the fields of a hash. */
export type Keys = Readonly<Record<string, string | readonly string[] | Fields>>;

/** The attributes of a Redis key besides its value in `Keys`. */
export interface KeyDetails {
  /** The reply to `TYPE`. */
  readonly type: string;
  /** Whether it has a time to live. */
  readonly expires: boolean;
  /** Of a sorted set, in its order. */
  readonly scores?: readonly { readonly member: string; readonly score: number }[];
  /** Of a stream. */
  readonly entries?: readonly { readonly id: string; readonly fields: Fields }[];
  readonly groups?: readonly {
    readonly group: string;
    readonly lastDelivered: string;
    readonly pending: readonly { readonly id: string; readonly consumer: string }[];
  }[];
}

/** The information that traces and `serializable` need, but that the plain data omits for the convenience of properties. */
interface Details {
  /** Replacements for the tables or keys whose plain values are incomplete. */
  readonly exact?: Readonly<Record<string, unknown>>;
  readonly keys?: ReadonlyMap<string, KeyDetails>;
  /** Their names and those of their columns are quoted as in SQL. */
  readonly tables?: readonly { readonly id: string; readonly primaryKey: readonly string[] }[];
}

const DETAILS = Symbol.for('holds.details');

/** The details are not enumerable, so a comparison of the data with a literal ignores them. */
export const withDetails = <Data extends object>(data: Data, details: Details): Data =>
  Object.defineProperty(data, DETAILS, { value: details });

export const detailsOf = (data: unknown): Details => Reflect.get(Object(data), DETAILS) ?? {};

/**
 * Returns the details of a key in a real Redis database, or `undefined` if the key does not exist.
 * @param data the database, as a property receives it. A `FakeRedis` is rejected.
 * @param key the name of the key
 */
export function keyDetails(data: object, key: string): KeyDetails | undefined {
  validateArguments('keyDetails', { key: aString }, { key });
  const { keys } = detailsOf(data);
  if (keys !== undefined) return keys.get(key);
  throw new ModelError(
    `keyDetails needs the view of a real Redis database. Write ({ cache }) => keyDetails(cache, '${key}'), where world has cache: redis(url).`,
  );
}
