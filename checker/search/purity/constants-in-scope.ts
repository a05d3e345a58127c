/** Collects the constants that a model's functions can read, so that the purity check can detect comparisons with them by `===`. */

import { isCollection, isImmutable, isSeq } from 'immutable';
import { getOrCreate, groupBy } from '../../language/collections.ts';
import type { ModelConstants } from '../../language/purity/clones.ts';
import { canonicalKey, isPlain } from '../../language/values/canonical-key.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { isRising } from '../../language/values/rising.ts';
import { checkDeadline } from '../limits/deadline.ts';
import { withScopes } from '../reflection/closure-inspection.ts';
import { dataValuesOf, functionsIn, isObjectOrFunction } from '../reflection/functions-in.ts';
import { isProxy } from '../reflection/hidden-contents.ts';
import { readableVariables } from '../reflection/readable-variables.ts';

/** Caches the objects that each function can read. */
const readableCache = new WeakMap<object, readonly object[]>();

/** The objects in the variables that the functions in a value can read outside of themselves, such as the constants of their module. */
const objectsInScope = (value: unknown): ReadonlySet<object> =>
  withScopes((scopesOf) => {
    const variablesOf = readableVariables(scopesOf);
    const found = new Set<object>(functionsIn(value));
    for (const object of found) {
      if (typeof object !== 'function') continue;
      checkDeadline();
      const readable = getOrCreate(readableCache, object, () =>
        variablesOf(object).flatMap(objectsIn),
      );
      for (const reachable of readable) found.add(reachable);
    }
    return found;
  });

/** The object in a variable, and the static fields of a class. */
const objectsIn = ([value]: readonly [unknown, string]): readonly object[] =>
  [value, ...(typeof value === 'function' ? dataValuesOf(value) : [])].filter(isObjectOrFunction);

/** The depth to which the parts of a module's constants are collected, as in `CONFIG.modes.idle`. */
const MAX_DEPTH = 3;

/**
 * The objects that a configuration's functions can read in outer scopes, and their parts, by canonical key. The purity check substitutes
 * them for equal parts of states, which exposes a comparison with a constant by identity.
 */
export function constantsOf(configuration: object): ModelConstants {
  const constants = new Set(objectsInScope(configuration));
  let frontier: readonly object[] = [...constants];
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    frontier = frontier.flatMap(childObjects).filter((object) => !constants.has(object));
    for (const object of frontier) constants.add(object);
  }
  const byKey = groupBy(constants, (object) => getOrCreate(keyCache, object, () => keyOf(object)));
  byKey.delete('');
  return byKey;
}

/** The objects in an object, an array, a native Map or a Set. */
const childObjects = (object: object): readonly object[] =>
  (!isProxy(object) && (object instanceof Map || object instanceof Set)
    ? [...object.values()]
    : isPlain(object) || Array.isArray(object)
      ? dataValuesOf(object)
      : []
  ).filter((child) => typeof child === 'object' && child !== null);

/** Caches the key of each object; empty for an object that cannot be part of a state. */
const keyCache = new WeakMap<object, string>();

function keyOf(object: object): string {
  try {
    const isData = isPlain(object) || Array.isArray(object) || isImmutable(object);
    // Immutable.js has one object for all empty collections of a kind. Another empty one may be a cache that is about to be filled.
    const isEmpty = isCollection(object)
      ? object.isEmpty()
      : Object.keys(object).length === 0 && !Object.isFrozen(object);
    // The prototypes of Immutable.js have the marks of collections.
    const isValue = isData && !isEmpty && !Object.hasOwn(object, 'constructor');
    return isValue && isNormalised(object) ? canonicalKey(object) : '';
  } catch {
    return '';
  }
}

/**
 * Whether a value is data that `toStateValue` would return unchanged. Unlike that function, this one freezes nothing and calls no getter.
 * @param ancestors the objects that contain the value
 */
function isNormalised(value: unknown, ancestors = new Set<object>()): boolean {
  if (!isObjectOrFunction(value)) return !Object.is(value, -0);
  if (value instanceof ProcessId || isRising(value)) return true;
  if (ancestors.has(value)) return false;
  ancestors.add(value);
  const result = partsOf(value)?.every((part) => isNormalised(part, ancestors)) ?? false;
  ancestors.delete(value);
  return result;
}

/** Undefined for an object that is not data, or that has a getter. */
function partsOf(object: object): readonly unknown[] | undefined {
  if (isImmutable(object) && !isSeq(object)) return [...object.toSeq().entries()].flat();
  if (!(isPlain(object) || Array.isArray(object))) return undefined;
  const fields = Object.values(Object.getOwnPropertyDescriptors(object));
  return fields.some(({ get }) => get) ? undefined : fields.map(({ value }) => value);
}
