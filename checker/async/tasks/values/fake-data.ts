/** Saves and restores the data of a fake, so that each call can run on the fake as it is in a given state. */

import { ModelError } from '../../../language/errors.ts';
import { RandomChoices } from '../../../language/sources/random-choices.ts';
import { isObject } from '../../../language/validators.ts';
import { checkpoint, KINDS, kindOf } from './built-in-objects.ts';
import { type Captured, type CapturePolicy, capture } from './capture.ts';
import { ClassTable, nameOf } from './class-table.ts';
import { isAsyncFunction, isNestedFake, methodsOf } from './members.ts';
import { CLASS, dataFrom, type Fields } from './property-data.ts';
import { rebuild } from './rebuild.ts';
import { lossInCopy } from './round-trip.ts';
import { isShortPrimitive, snapshotFrom } from './snapshot.ts';
import type { JsonTree } from './tree.ts';

/** The objects that can be reached from a fake. */
export const objectsOf = (name: string, fake: object): readonly object[] => [
  ...capture(fake, name, { keyOf: nameOf, allows: () => true }).objects.keys(),
];

/**
 * Takes and restores the snapshots of a fake's data. Most objects are restored as copies. Those that other code may refer to are *pinned*:
 * they are overwritten for the duration of a call, so that an arrow function sees the same data as a method.
 */
export class FakeData {
  readonly classes = new ClassTable();
  readonly choices = new RandomChoices();
  /** The calls, such as `db.find`, whose results have contained objects of the fake. */
  readonly sharingCalls = new Set<string>();
  /** The snapshot at the time of construction. */
  readonly original: string;
  readonly #name: string;
  readonly #fake: object;
  readonly #pinned: readonly object[];
  readonly #policy: CapturePolicy;
  readonly #constants = new Map<object, string>();
  /** The objects that another fake also has, each with the name of that fake and its snapshot. */
  readonly #shared: readonly (readonly [object: object, owner: string, text: string])[];

  /** @param others the objects of the other fakes, each with the name of its fake */
  constructor(name: string, fake: object, others: ReadonlyMap<object, string>) {
    this.#name = name;
    this.#fake = fake;
    const objects = objectsOf(name, fake);
    const shared = objects.filter((item) => others.has(item));
    this.#pinned = [...new Set([...objectsToPin(fake, objects), ...shared])].filter(canOverwrite);
    const { classes } = this;
    this.#policy = {
      keyOf: (value) => classes.keyOf(value),
      allows: (method) => classes.has(method),
      whyUncopyable: (instance, kind) => lossInCopy(instance, kind, classes),
      isForProperties: true,
      pins: new Map(this.#pinned.map((item, pin) => [item, pin])),
    };
    // The functions that the fake has now exist in every process. Later ones are closures, with state of their own.
    this.original = JSON.stringify(
      capture(fake, name, { ...this.#policy, allows: () => true }).tree,
    );
    this.#shared = shared.map((item) => [item, others.get(item)!, this.#serialise(item)]);
  }

  /** The objects whose functions and private fields keep working during a call. */
  get pinned(): readonly object[] {
    return this.#pinned;
  }

  /** Runs a function on the fake as it is in a snapshot, and then resets the pinned objects. */
  withRestored<Result>(snapshot: string, run: (fake: object) => Result): Result {
    const undo: (() => void)[] = [];
    const overwrite = (pin: number) => {
      const object = this.#pinned[pin]!;
      undo.push(checkpoint(object));
      return object;
    };
    try {
      return run(Object(rebuild(JSON.parse(snapshot), this.classes, overwrite)));
    } finally {
      for (const restore of undo) restore();
    }
  }

  /** @throws ModelError if the data would not survive */
  capture(fake: object): Captured {
    const captured = capture(fake, this.#name, this.#policy);
    for (const [constant, variable] of this.#constants)
      if (captured.objects.has(constant))
        throw new ModelError(
          `${this.#name} stores an object from the variable ${variable} and compares it by identity, but a copy of it is another object. Store a string or a symbol, or compare a field such as its id.`,
        );
    return captured;
  }

  /** Notes that a method compares a value from an outer variable by identity, so the data must not contain a copy of it. */
  noteComparison(variable: string, value: unknown): void {
    if (isObject(value) && !this.#pinned.includes(value)) this.#constants.set(value, variable);
  }

  /** The data of the fake as properties see it. */
  dataFrom(tree: JsonTree): unknown {
    const data = dataFrom(tree, this.#name);
    if (Object.getPrototypeOf(data) !== Object.prototype) return data;
    // The check above has shown this.
    const { [CLASS]: _, ...fields } = data as Fields;
    return fields;
  }

  /**
   * The snapshot of a result or an error, which the caller gets as a copy.
   * @param call names the call, and `subject` its outcome
   * @param fakeObjects the objects of the fake
   */
  snapshotOfResult(
    value: unknown,
    subject: string,
    call: string,
    fake: object,
    fakeObjects: Captured['objects'],
  ): unknown {
    if (isShortPrimitive(value)) return value;
    const { tree, objects } = capture(value, `${subject} ${call}`, {
      keyOf: this.#policy.keyOf,
      allows: () => false,
      whyUncopyable: (instance, kind) =>
        kind === undefined && !fakeObjects.has(instance) && isHandle(instance, fake, fakeObjects)
          ? "whose methods would change a copy of the fake's data. Return plain data, or create the object in a getter of the fake, from where it can call the fake's methods"
          : lossInCopy(instance, kind, this.classes),
    });
    const isShared = (item: object) => fakeObjects.has(item) && kindOf(item) !== 'Date';
    if ([...objects.keys()].some(isShared)) this.sharingCalls.add(call);
    return snapshotFrom(tree, this.classes);
  }

  /** @throws ModelError if a call has changed an object that another fake also has */
  rejectSharedChanges(label: string): void {
    const changed = this.#shared.find(([object, , json]) => this.#serialise(object) !== json);
    if (changed !== undefined)
      throw new ModelError(
        `${label} changes an object that the fake ${changed[1]} also holds, but each fake has its own copy in a state. Make both fakes fields of one fake, as in world: { db: { ${this.#name}, ${changed[1]} } }.`,
      );
  }

  /** @throws ModelError if anything has changed the user's object */
  rejectChangesToOriginal(): void {
    if (this.#serialise(this.#fake) !== this.original)
      throw new ModelError(
        `${this.#name} was changed through a variable that refers to it or to its data, but Holds works on copies. A task must use the client that it receives, as in ({ ${this.#name} }) => …, and a method must use this.`,
      );
  }

  #serialise(object: object): string {
    return JSON.stringify(this.capture(object).tree);
  }
}

const valuesOf = (object: object): readonly unknown[] =>
  Object.entries(Object.getOwnPropertyDescriptors(object)).flatMap(([name, { value, get }]) =>
    name === 'constructor' ? [] : [value ?? get],
  );

/** The fake and its nested fakes; each object with a function of its own; and the fields of such an object, which a closure may share. */
function objectsToPin(fake: object, objects: readonly object[]): readonly object[] {
  const owners = objects.filter(
    (item) =>
      !ArrayBuffer.isView(item) && valuesOf(item).some((child) => typeof child === 'function'),
  );
  const nestedFakes = valuesOf(fake).filter(isObject).filter(isNestedFake);
  return [fake, ...nestedFakes, ...owners, ...owners.flatMap(valuesOf).filter(isObject)];
}

function canOverwrite(object: object): boolean {
  const kind = kindOf(object);
  return Object.isExtensible(object) && (kind === undefined || KINDS[kind].fill !== undefined);
}

/**
 * Whether a new object gives access to the fake, like a record with `save()`: it has async methods and refers to the fake's data, or it
 * refers to the fake itself.
 */
function isHandle(instance: object, fake: object, fakeObjects: Captured['objects']): boolean {
  const shared = valuesOf(instance).filter(
    (child) => isObject(child) && fakeObjects.has(child) && kindOf(child) !== 'Date',
  );
  if (shared.length === 0) return false;
  const methods = [...methodsOf(instance).values()];
  return methods.some((method) => shared.includes(fake) || isAsyncFunction(method));
}
