import {
  isMarkedFrozen,
  isPlain,
  markFrozen,
  unmarkFrozen,
} from '../../../language/values/canonical-key.ts';
import { mapChildren } from '../../../language/values/map-children.ts';
import { toStateValue } from '../../../language/values/state-value.ts';
import { isProxy } from '../../reflection/hidden-contents.ts';
import { areSameNames, type Structures } from './structures.ts';

/** Lets stored values share their equal objects and arrays, so that a model that copies its state does not fill the heap with the copies. */
export class SharedParts {
  readonly #structures: Structures;
  /** The latest stored part with each structure. */
  readonly #parts = new Map<number, unknown>();

  constructor(structures: Structures) {
    this.#structures = structures;
  }

  /**
   * Like `toStateValue`, but replaces new objects and arrays by stored ones that are equal and iterate in the same order. Siblings stay
   * distinct objects, so that `items.filter((other) => other !== item)` removes one item.
   * A new object or array is not itself marked as frozen, because the WeakMap of the marks all but stops beyond two million entries.
   * @param value a valid value
   */
  store(value: unknown): unknown {
    if (!isNewPlainData(value)) return toStateValue(value);
    const siblings: unknown[] = Object.values(value);
    let isSame = true;
    const copy = mapChildren(value, (child) => {
      const stored = isNewPlainData(child) ? this.#share(child, siblings) : toStateValue(child);
      isSame &&= stored === child;
      return stored;
    });
    const stored = isSame ? toStateValue(value) : Object.freeze(copy);
    unmarkFrozen(stored);
    return stored;
  }

  #share(value: object, siblings: unknown[]): unknown {
    const number = this.#structures.numberOf(value);
    let part = this.#parts.get(number);
    if (siblings.some((other) => other === part) || !iteratesAlike(part, value)) {
      part = this.store(value);
      markFrozen(Object(part));
      this.#parts.set(number, part);
    }
    siblings.push(part);
    return part;
  }
}

/** A proxy tracks reads or guards the copy of a class instance, so an equal object cannot stand for it. */
const isPlainData = (value: unknown): value is object =>
  (Array.isArray(value) || isPlain(value)) && !isProxy(value);

const isNewPlainData = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !isMarkedFrozen(value) && isPlainData(value);

/** Whether two equal values certainly have their fields in the same order, at every depth. */
function iteratesAlike(first: unknown, second: unknown): boolean {
  if (first === second) return true;
  if (!isPlainData(first) || !isPlainData(second)) return false;
  if (!Array.isArray(first) && !areSameNames(Object.keys(first), Object.keys(second))) return false;
  const others: readonly unknown[] = Object.values(second);
  return Object.values(first).every((child, index) => iteratesAlike(child, others[index]));
}
