/** Detects instances that a snapshot cannot copy faithfully, such as those with private fields, so that Holds can reject them. */

import { currentInspector } from '../../../language/inspector.ts';
import { runAsChecker } from '../../runtime/runtime.ts';
import { KINDS, type KindName, keysOf } from './built-in-objects.ts';
import type { ClassTable } from './class-table.ts';
import { prototypeChain } from './members.ts';

/**
 * Tests whether an instance survives a snapshot, once for each class. A copy has the same prototype, contents and properties by construction,
 * so it differs only if the original keeps data where reflection does not reach.
 * @returns a relative clause that names the missing part
 */
export function lossInCopy(
  original: object,
  kind: KindName | undefined,
  classes: ClassTable,
): string | undefined {
  const prototype: object = Object.getPrototypeOf(original);
  if (classes.verified.has(prototype)) return undefined;
  const loss = runAsChecker(() => lossBetween(original, shallowCopy(original, kind)));
  if (loss === undefined) classes.verified.add(prototype);
  return loss;
}

function shallowCopy(original: object, kind: KindName | undefined): object {
  const contents = kind ? KINDS[kind].read(original) : [];
  const copy = kind ? KINDS[kind].create(contents) : {};
  if (kind) KINDS[kind].fill?.(copy, contents);
  for (const key of keysOf(original, kind))
    Reflect.defineProperty(copy, key, Reflect.getOwnPropertyDescriptor(original, key)!);
  return Object.setPrototypeOf(copy, Object.getPrototypeOf(original));
}

function lossBetween(original: object, copy: object): string | undefined {
  const prototype: object = Object.getPrototypeOf(original);
  // The built-in kinds are complete, and the inspector is slow for those with many elements.
  if (isBuiltInKind(original, prototype)) return undefined;
  const inspector = currentInspector();
  const copiedSlots = inspector?.hiddenSlotsOf(copy) ?? [];
  const lostSlot = inspector?.hiddenSlotsOf(original).find((slot) => !copiedSlots.includes(slot));
  if (lostSlot !== undefined)
    return lostSlot.startsWith('#')
      ? `whose private field ${lostSlot} cannot be copied`
      : 'whose internal state cannot be copied';
  const getter = [...gettersOf(original)].find(
    ([, get]) => typeOfResult(original, get) !== typeOfResult(copy, get),
  );
  return getter && `whose property ${getter[0]} is lost in a copy`;
}

const isBuiltInKind = (original: object, prototype: object): boolean =>
  ArrayBuffer.isView(original) ||
  [Map, Set, Date, Error].some((type) => type.prototype === prototype);

/** The getters that an object inherits, by name. */
export function gettersOf(object: object): ReadonlyMap<string, () => unknown> {
  const getters = new Map<string, () => unknown>();
  // The chain starts with the object itself, and ends with `Object.prototype`.
  for (const prototype of [...prototypeChain(object)].slice(1, -1))
    for (const [name, { get }] of Object.entries(Object.getOwnPropertyDescriptors(prototype)))
      if (get !== undefined && !getters.has(name)) getters.set(name, get);
  return getters;
}

/** The value itself may depend on the clock. */
function typeOfResult(object: object, get: () => unknown): string {
  try {
    const result = get.call(object);
    if (result instanceof Promise) result.catch(() => {});
    return typeof result;
  } catch {
    return 'an error';
  }
}
