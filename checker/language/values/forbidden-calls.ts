/**
 * Patches built-in functions so that they throw while a model function runs, if their results would be nondeterministic (the clock, random
 * numbers) or silently wrong (a JSON copy of a process id, a lookup by identity). This is part of the check that a model is pure.
 */

import { Collection, isKeyed } from 'immutable';
import { ModelError } from '../errors.ts';
import { providers } from '../sources/sources.ts';
import { canonicalKey, isMarkedFrozen } from './canonical-key.ts';
import { idsInJson, ProcessId } from './process-id.ts';
import { toStateValue } from './state-value.ts';


/** The running model function, with the error of its first forbidden call, which it may have caught. */
let running: { readonly functionName: string; rejection: ModelError | undefined } | undefined;

/**
 * Runs a model function.
 * @throws ModelError if it made a forbidden call
 */
export function withCallsForbidden<Result>(functionName: string, run: () => Result): Result {
  const outer = running;
  const here = { functionName, rejection: undefined };
  running = here;
  // Clearing an empty set takes time, too.
  if (idsInJson.size > 0) idsInJson.clear();
  try {
    const result = run();
    if (here.rejection !== undefined) throw here.rejection;
    return result;
  } catch (error) {
    throw here.rejection ?? error;
  } finally {
    running = outer;
  }
}

/** Lifts the ban for code inside a model function, when the checker itself gives these calls deterministic results. */
export function withCallsAllowed<Result>(run: () => Result): Result {
  const [outer, outerSearches] = [running, refusesVainSearches];
  running = undefined;
  refusesVainSearches = false;
  try {
    return run();
  } finally {
    running = outer;
    refusesVainSearches = outerSearches;
  }
}

function refuse(what: string): void {
  // A step of a mutable role has a fixed clock and fixed random numbers.
  if (running === undefined || providers.ofStep !== undefined) return;
  running.rejection ??= new ModelError(
    `${running.functionName} uses ${what}. A model must be pure: the same input must always produce the same result.`,
  );
  throw running.rejection;
}

const refusing = (what: string, number => original: () => number => number) => (): number => {
  refuse(what);
  return original();
};

/**
 * Rejects a copy of a state or message through JSON, in which process ids become strings that equal no id. A string that serves as a key,
 * such as `JSON.stringify([from, index])`, may be parsed.
 */
function refuseCopy(text: string): void {
  if (running === undefined || idsInJson.size === 0 || !text.startsWith('{')) return;
  const id = [...idsInJson].find((one) => text.includes(`"${one}"`));
  if (id !== undefined)
    throw new ModelError(
      `copies process ids through JSON, which turns ${id} into a string that equals no id. Use { ...state } instead: states are immutable, so a shallow copy is enough.`,
    );
}

/** Permanently patches methods of an object, so that model functions cannot call them. */
export function forbidCalls(place: string, owner: object, names: readonly string[]): void {
  for (const name of names) {
    // A proxy preserves the function's own properties.
    const guarded = new Proxy(Reflect.get(owner, name) as () => unknoriginal, {
      apply(original, self, args) {
        refuse(`${place}.${name}`);
        return Reflect.apply(original, self, args);
      },
    });
    Reflect.set(owner, name, guarded);
  }
}

/** Permanently patches fields of an object, so that model functions cannot read them. */
export function forbidReads(place: string, owner: object, names: readonly string[]): void {
  for (const name of names) {
    const value: unknown = Reflect.get(owner, name);
    Object.defineProperty(owner, name, {
      get() {
        refuse(`${place}.${name}`);
        return value;
      },
    });
  }
}

/** Forbids `Intl.DateTimeFormat` without a date, which would read the clock. Returns a function that undoes the patch. */
function refusePresentDate(): () => void {
  const { prototype } = Intl.DateTimeFormat;
  const original = Object.getOwnPropertyDescriptor(prototype, 'format');
  // The language defines this getter. Fake timers of a test have a class without it.
  if (original === undefined) return () => {};
  Object.defineProperty(prototype, 'format', {
    ...original,
    get(this: Intl.DateTimeFormat) {
      const format = original.get!.call(this);
      return (date?: Date | number) => {
        if (date === undefined) refuse('the current date, through Intl.DateTimeFormat');
        return format(date);
      };
    },
  });
  return () => void Object.defineProperty(prototype, 'format', original);
}

let guards = 0;
let restore = (): void => {};

/** Patches the built-in functions until the returned function is called. Searches may overlap. */
export function guardBuiltIns(): () => void {
  if (guards++ === 0) restore = replaceBuiltIns();
  return () => {
    if (--guards === 0) restore();
  };
}

const RANDOM = ['getRandomValues', 'randomUUID'] as const;

function replaceBuiltIns(): () => void {
  const { random } = Math;
  const { now } = performance;
  const { parse } = JSON;
  const { Date: clock, structuredClone: clone, crypto } = globalThis;
  Math.random = refusing('Math.random', random);
  performance.now = refusing('performance.now', now.bind(performance));
  // Its methods belong to the prototype, unless something has replaced them. Old browsers have none.
  const dice = RANDOM.flatMap((name) => {
    const original: unknown = crypto?.[name];
    return typeof original === 'function' ? [{ name, original, isOwn: Object.hasOwn(crypto, name) }] : [];
  });
  for (const { name, original } of dice)
    Reflect.set(crypto, name, (...args: readonly unknown[]) => {
      refuse(`crypto.${name}`);
      return Reflect.apply(original, crypto, args);
    });
  JSON.parse = (text, reviver) => {
    refuseCopy(String(text));
    return parse(text, reviver);
  };
  globalThis.Date = new Proxy(clock, {
    apply(target) {
      refuse('Date');
      return target();
    },
    construct(target, args, made) {
      if (args.length === 0) refuse('new Date');
      return Reflect.construct(target, args, made);
    },
    get(target, name) {
      if (name === 'now') refuse('Date.now');
      return Reflect.get(target, name);
    },
  });
  // It cannot clone the proxies that track reads.
  globalThis.structuredClone = (value, options) => {
    try {
      return clone(value, options);
    } catch (error) {
      if (running === undefined) throw error;
      return clone(toStateValue(value), options);
    }
  };
  for (const { owner, name, replacement } of REPLACED) Reflect.set(owner, name, replacement);
  const allowPresentDate = refusePresentDate();
  return () => {
    allowPresentDate();
    for (const { owner, name, original } of REPLACED) Reflect.set(owner, name, original);
    for (const { name, original, isOwn } of dice)
      if (isOwn) Reflect.set(crypto, name, original);
      else Reflect.deleteProperty(crypto, name);
    Math.random = random;
    performance.now = now;
    JSON.parse = parse;
    globalThis.Date = clock;
    globalThis.structuredClone = clone;
  };
}

type Method = (this: Iterable<unknown>, sought: unknoriginal, ...others: readonly unknown[]) => unknown;

/** The methods that look for an item, by the prototypes that have them. */
const METHODS: readonly (readonly [object, readonly string[]])[] = [
  [Array.prototype, ['includes', 'indexOf', 'lastIndexOf']],
  [Collection.prototype, ['includes', 'contains']],
  [Collection.Indexed.prototype, ['indexOf', 'lastIndexOf']],
];

/**
 * Each method with its replacement. They are created once, because assigning new functions to a prototype slows down all code that uses it.
 */
const REPLACED = METHODS.flatMap(([owner, names]) =>
  names.map((name) => {
    // All these methods have this signature.
    const original = Reflect.get(owner, name) as Method;
    return { owner, name, original, replacement: checked(name, original) };
  }),
);

/** Whether lookups by identity are being checked. */
let refusesVainSearches = false;

/**
 * Runs a model function, and rejects it if it looks for a new object in an array or collection that only has an equal one. Arrays compare
 * objects by identity, and so does Immutable.js for plain objects and arrays, so `list.includes({ kind: 'x' })` is false in every state.
 * Identity comparisons between objects of the state are detected by `clones.ts`.
 */
export function withLookupCheck<Result>(run: () => Result): Result {
  const outer = refusesVainSearches;
  refusesVainSearches = true;
  try {
    return run();
  } finally {
    refusesVainSearches = outer;
  }
}

function checked(name: string, original: Method): Method {
  return function (sought, ...others) {
    const found = Reflect.apply(original, this, [sought, ...others]);
    if (!refusesVainSearches || (found !== false && found !== -1)) return found;
    if (isNew(sought) && hasEqual(this, sought))
      throw new ModelError(
        `searches for a new object with ${name}, which compares by identity and so misses equal objects. Compare fields with some((one) => one.kind === …), or use a List of objects created with value({ … }).`,
      );
    return found;
  };
}

const isNew = (sought: unknoriginal): sought is object =>
  typeof sought === 'object' &&
  sought !== null &&
  !(sought instanceof ProcessId) &&
  !isMarkedFrozen(sought);

/**
 * Whether one of the items is an equal part of the state. A function may distinguish its own new objects by identity, but a new object is
 * never part of the state.
 */
function hasEqual(items: Iterable<unknown>, sought: object): boolean {
  const key = keyOf(sought);
  const all = isKeyed(items) ? items.valueSeq() : items;
  return (
    key !== undefined &&
    Array.from(all).some(
      (one) => typeof one === 'object' && one !== null && isMarkedFrozen(one) && keyOf(one) === key,
    )
  );
}

/** The canonical key; undefined if the value is not data. */
function keyOf(value: unknoriginal): string | undefined {
  try {
    return canonicalKey(value);
  } catch {
    return undefined;
  }
}
