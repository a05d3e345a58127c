/** Rejects a fake with mutable state that its snapshots would miss, because the search would then merge different states. */

import { addCount } from '../../../language/collections.ts';
import { ModelError } from '../../../language/errors.ts';
import { currentInspector, type HiddenVariable } from '../../../language/inspector.ts';
import { isPlain } from '../../../language/values/canonical-key.ts';
import { KINDS, keysOf, kindOf } from '../../tasks/values/built-in-objects.ts';
import type { FakeData } from '../../tasks/values/fake-data.ts';
import { methodsOf } from '../../tasks/values/members.ts';

/** The maximum number of objects that are watched behind one variable. */
const MAX_OBJECTS = 1000;

/** How many of the first calls of each method are inspected. After that, the calls at powers of two are. */
const INSPECTED_CALLS = 16;

/**
 * Notices a fake that keeps state where a snapshot does not reach: in variables of closures or modules, or in private fields. Objects there
 * are compared around every call. Reading the variables themselves takes milliseconds, so assignments are looked for in a sample of calls.
 */
export class HiddenVariables {
  readonly #data: FakeData;
  readonly #calls = new Map<string, number>();
  /** The variables by function or object, as last seen. */
  readonly #variables = new Map<object, readonly HiddenVariable[]>();

  /** A variable stays changed, so a later check would not notice the same write again. */
  #error: ModelError | undefined;

  constructor(data: FakeData) {
    this.#data = data;
  }

  /** @throws ModelError if the call has changed a hidden variable */
  watch<Result>(label: string, call: () => Result): Result {
    if (this.#error) throw this.#error;
    if (this.#calls.size === 0) this.#discover();
    const count = addCount(this.#calls, label);
    const isInspected = count <= INSPECTED_CALLS || Number.isInteger(Math.log2(count));
    const before = this.#read(isInspected);
    const result = call();
    const after = this.#read(isInspected);
    const changed = before.find(
      ([, values], index) => !areSame(values, after[index]?.[1] ?? values),
    );
    if (changed === undefined) return result;
    const [name] = changed;
    this.#error = new ModelError(
      name.startsWith('#')
        ? `${label} changes the private field ${name}, which Holds cannot store in a state. Remove the #.`
        : `${label} changes the variable ${name}, so the fake has mutable state outside its fields, which Holds cannot store in a state. Move that state into a field.`,
    );
    throw this.#error;
  }

  /** Finds the variables that hold data, through the methods and the local functions that they call. */
  #discover(): void {
    const instances = this.#data.pinned.filter((item) => kindOf(item) === undefined);
    const methods = instances.flatMap((item) => [...methodsOf(item).values()]);
    const owners = new Set([...instances.filter((item) => !isPlain(item)), ...methods]);
    const direct = new Set(owners);
    for (const owner of owners) {
      // A mock of Vitest or Jest records its calls, which does not affect its results.
      if ('_isMockFunction' in owner) continue;
      const variables = currentInspector()?.hiddenVariablesOf(owner) ?? [];
      const functions = variables
        .map(({ value }) => value)
        .filter((item) => typeof item === 'function');
      if (direct.has(owner)) for (const item of functions) owners.add(item);
      if (variables.length > 0) this.#variables.set(owner, variables);
    }
    for (const { name, compared } of [...this.#variables.values()].flat())
      for (const value of compared) this.#data.noteComparison(name, value);
  }

  #read(isInspected: boolean): readonly (readonly [name: string, values: readonly unknown[]])[] {
    if (isInspected)
      for (const [owner, variables] of this.#variables)
        if (variables.some(({ isAssigned }) => isAssigned))
          this.#variables.set(owner, currentInspector()?.hiddenVariablesOf(owner) ?? []);
    return [...this.#variables.values()]
      .flat()
      .map(({ name, value }) => [name, reachableValues(value, name.startsWith('#'))]);
  }
}

const areSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item, index) => Object.is(item, b[index]));

/**
 * A value and everything in it.
 * @param entersInstances is false for shared variables, because the instances of libraries have caches
 */
export function reachableValues(value: unknown, entersInstances: boolean): readonly unknown[] {
  const values = [value];
  const visited = new Set<object>();
  for (const item of values) {
    if (typeof item !== 'object' || item === null || visited.has(item)) continue;
    if (visited.add(item).size > MAX_OBJECTS) break;
    for (const inner of childValues(item, entersInstances)) values.push(inner);
  }
  return values;
}

function childValues(object: object, entersInstances: boolean): readonly unknown[] {
  try {
    const kind = kindOf(object);
    if (kind === undefined ? !entersInstances && !isPlain(object) : KINDS[kind].fill === undefined)
      return [];
    return [
      ...(kind ? KINDS[kind].read(object) : []),
      ...keysOf(object, kind).flatMap((key) => [
        key,
        Reflect.getOwnPropertyDescriptor(object, key)?.value,
      ]),
    ];
  } catch {
    // Reading a proxy may throw.
    return [];
  }
}
