import { isCollection, isImmutable, isOrdered, isRecord, isSeq } from 'immutable';
import { inWords } from '../errors.ts';
import { MUST_BE_CALLED, mistakeInCall } from './misused-methods.ts';
import { ProcessId } from './process-id.ts';
import { isRising } from './rising.ts';
import { REAL } from './state-value.ts';
import { withParts } from './with-parts.ts';

/** A name that a function reads of an object that has no such field, which gives undefined. */
export interface UnknownField {
  readonly name: string;
  readonly of: object;
  /** Whether the function only asks if there is such a field: `'term' in state`. */
  readonly isAsked?: boolean;
  /** If the field exists: how it was misused. To be asked when the function has returned; undefined if it was not. */
  readonly misuse?: () => string | undefined;
}

/** Names that Immutable.js, the language and test libraries ask for to find out what a value is. */
const ASKED =
  /^([_@$].*|then|next|get|includes|isSu[bp]\w+|toJ\w+|equals|hashCode|valueOf|constructor|inspect|nodeType|asymmetricMatch)$/;

/** The same for objects that are neither collections nor arrays. */
const ASKED_OF_FIELDS = /^(size|length)$/;

/**
 * Makes equal values that call `note` for each unknown field that is read of them or of their parts. What `note` returns is the field's value.
 * @param read is called for all others
 */
export function watching(
  note: (field: UnknownField) => unknown,
  read?: (of: object, name: string | symbol) => void,
): (value: unknown) => unknown {
  const known = new WeakMap<object, object>();
  const watched = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof ProcessId || isRising(value)) return value;
    const one = known.get(value) ?? watchedObject(value, watched, note, read);
    known.set(value, one).set(one, one);
    return one;
  };
  return watched;
}

/** The same for the fields of the value alone. */
export const watchingFields = <Value extends object>(
  value: Value,
  note: (field: UnknownField) => void,
): Value =>
  watchedObject(
    value,
    (part) => part,
    (field) => void (field.isAsked || note(field)),
  );

function watchedObject<Value extends object>(
  value: Value,
  watched: (part: unknown) => unknown,
  note: (field: UnknownField) => unknown,
  read?: (of: object, name: string | symbol) => void,
): Value {
  // With parts that equal its own a value keeps its type.
  return new Proxy(withParts(value, watched) as Value, {
    get(target, name) {
      if (name in target || name === REAL) read?.(value, name);
      if (name === REAL) return value;
      if (name in target)
        return memberOf(target, name, watched, (misuse) =>
          note({ name: String(name), of: value, misuse }),
        );
      // Lists may be compared by their text, as `sort` does.
      if (name === Symbol.toPrimitive && isCollection(target) && !isOrdered(target))
        return (hint: string) => {
          const misuse = () => `${inWords(value)} as a number. Use its size instead.`;
          if (hint === 'number') note({ name: hint, of: value, misuse });
          return String(value);
        };
      if (typeof name === 'string' && !isAsked(target, name) && !isCompared())
        return note({ name, of: value });
      return undefined;
    },
    has(target, name) {
      if (name in target) return true;
      if (typeof name === 'string' && !isAsked(target, name))
        note({ name, of: value, isAsked: true });
      return false;
    },
  });
}

/** A field or a method. Methods run on the object itself, since those of Immutable.js read hidden fields. */
function memberOf(
  target: object,
  name: string | symbol,
  watched: (part: unknown) => unknown,
  note: (misuse: () => string | undefined) => void,
): unknown {
  const member: unknown = Reflect.get(target, name);
  if (typeof member !== 'function' || name === 'constructor') return member;
  if (isRecord(target)) return member.bind(target);
  const method = String(name);
  let isCalled = false;
  if (MUST_BE_CALLED.test(method))
    note(() => (isCalled ? undefined : `${method} without calling it. Write ${method}().`));
  return (...given: readonly unknown[]) => {
    isCalled = true;
    const mistake = mistakeInCall(target, method, given[0]);
    if (mistake !== undefined) note(() => mistake);
    const result: unknown = Reflect.apply(member, target, given);
    if (isArrayOrCollection(result)) return watched(result);
    // These methods return an iterator.
    return ITERATES.test(method) ? watchedItems(result as Iterable<unknown>, watched) : result;
  };
}

function* watchedItems(items: Iterable<unknown>, watched: (part: unknown) => unknown) {
  for (const one of items) yield watched(one);
}

/** Methods of arrays and collections that return an iterator. */
const ITERATES = /^(entries|values|keys|Symbol\(Symbol\.iterator\))$/;

/** Whether a name need not be a mistake. */
function isAsked(target: object, name: string): boolean {
  if (ASKED.test(name)) return true;
  // An array may be read behind its end.
  if (Array.isArray(target)) return /^\d+$/.test(name);
  return !isArrayOrCollection(target) && ASKED_OF_FIELDS.test(name);
}

/** Whether `isDeepStrictEqual` or `assert.deepStrictEqual` reads. They ask any object for `size`. */
const isCompared = (): boolean =>
  new Error().stack?.includes('node:internal/util/comparisons') === true;

/** Whether a value is an array or a collection, but no lazy sequence. */
const isArrayOrCollection = (value: unknown): boolean =>
  Array.isArray(value) || (isImmutable(value) && !isRecord(value) && !isSeq(value));
