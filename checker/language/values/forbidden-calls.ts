import { Collection, isKeyed } from 'immutable';
import { ModelError } from '../errors.ts';
import { providers } from '../sources/sources.ts';
import { canonicalKey, isMarkedFrozen } from './canonical-key.ts';
import { idsInJson, ProcessId } from './process-id.ts';
import { toStateValue } from './state-value.ts';

// While functions of a model run, calls of built-in functions are refused whose results are silently wrong, or others each time.

/** The function that is running, and the error of the first refused call that it made: it may have caught that. */
let running: { readonly place: string; refused: ModelError | undefined } | undefined;

/**
 * Runs a function of a model.
 * @param place the name of the function
 * @throws ModelError if it made a call that is refused
 */
export function withCallsForbidden<Result>(place: string, run: () => Result): Result {
  const outer = running;
  const here = { place, refused: undefined };
  running = here;
  // Clearing an empty set takes time, too.
  if (idsInJson.size > 0) idsInJson.clear();
  try {
    const result = run();
    if (here.refused !== undefined) throw here.refused;
    return result;
  } catch (error) {
    throw here.refused ?? error;
  } finally {
    running = outer;
  }
}

/** Runs other code within a function of a model, whose calls are not refused: the checker answers them, always in the same way. */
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
  running.refused ??= new ModelError(
    `${running.place} uses ${what}. A model must be pure: the same input must always produce the same result.`,
  );
  throw running.refused;
}

const refusing = (what: string, own: () => number) => (): number => {
  refuse(what);
  return own();
};

/**
 * In a copy of a state or message through JSON the process ids are texts, which equal no id. Texts that serve as keys, such as
 * `JSON.stringify([from, index])`, can be read again.
 */
function refuseCopy(text: string): void {
  if (running === undefined || idsInJson.size === 0 || !text.startsWith('{')) return;
  const id = [...idsInJson].find((one) => text.includes(`"${one}"`));
  if (id !== undefined)
    throw new ModelError(
      `copies process ids through JSON, which turns ${id} into a string that equals no id. Use { ...state } instead: states are immutable, so a shallow copy is enough.`,
    );
}

/** Lets some functions of an object refuse calls of functions of a model, for good. */
export function forbidCalls(place: string, owner: object, names: readonly string[]): void {
  for (const name of names) {
    // A function may have others as its fields.
    const refusing = new Proxy(Reflect.get(owner, name) as () => unknown, {
      apply(own, self, given) {
        refuse(`${place}.${name}`);
        return Reflect.apply(own, self, given);
      },
    });
    Reflect.set(owner, name, refusing);
  }
}

/** Lets functions of a model not read some fields of an object, for good. */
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

/** Of a format for dates: without a date, it takes the present one. Returns the function that ends the refusal. */
function refusePresentDate(): () => void {
  const { prototype } = Intl.DateTimeFormat;
  const own = Object.getOwnPropertyDescriptor(prototype, 'format');
  // The language defines this getter. Fake timers of a test have a class without it.
  if (own === undefined) return () => {};
  Object.defineProperty(prototype, 'format', {
    ...own,
    get(this: Intl.DateTimeFormat) {
      const format = own.get!.call(this);
      return (date?: Date | number) => {
        if (date === undefined) refuse('the current date, through Intl.DateTimeFormat');
        return format(date);
      };
    },
  });
  return () => void Object.defineProperty(prototype, 'format', own);
}

let guards = 0;
let restore = (): void => {};

/** Lets built-in functions refuse what functions of a model must not call, until the returned function is called. Searches may overlap. */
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
    const own: unknown = crypto?.[name];
    return typeof own === 'function' ? [{ name, own, isOwn: Object.hasOwn(crypto, name) }] : [];
  });
  for (const { name, own } of dice)
    Reflect.set(crypto, name, (...given: readonly unknown[]) => {
      refuse(`crypto.${name}`);
      return Reflect.apply(own, crypto, given);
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
    construct(target, given, made) {
      if (given.length === 0) refuse('new Date');
      return Reflect.construct(target, given, made);
    },
    get(target, name) {
      if (name === 'now') refuse('Date.now');
      return Reflect.get(target, name);
    },
  });
  // It cannot clone an object that records how it is read.
  globalThis.structuredClone = (value, options) => {
    try {
      return clone(value, options);
    } catch (error) {
      if (running === undefined) throw error;
      return clone(toStateValue(value), options);
    }
  };
  for (const { owner, name, checked } of REPLACED) Reflect.set(owner, name, checked);
  const allowPresentDate = refusePresentDate();
  return () => {
    allowPresentDate();
    for (const { owner, name, own } of REPLACED) Reflect.set(owner, name, own);
    for (const { name, own, isOwn } of dice)
      if (isOwn) Reflect.set(crypto, name, own);
      else Reflect.deleteProperty(crypto, name);
    Math.random = random;
    performance.now = now;
    JSON.parse = parse;
    globalThis.Date = clock;
    globalThis.structuredClone = clone;
  };
}

type Method = (this: Iterable<unknown>, sought: unknown, ...others: readonly unknown[]) => unknown;

/** The methods that look for an item, by the prototypes that have them. */
const METHODS: readonly (readonly [object, readonly string[]])[] = [
  [Array.prototype, ['includes', 'indexOf', 'lastIndexOf']],
  [Collection.prototype, ['includes', 'contains']],
  [Collection.Indexed.prototype, ['indexOf', 'lastIndexOf']],
];

/** Each method with its replacement. They are made once, since a prototype that gets new functions slows all that uses it. */
const REPLACED = METHODS.flatMap(([owner, names]) =>
  names.map((name) => {
    // Each of them has this form.
    const own = Reflect.get(owner, name) as Method;
    return { owner, name, own, checked: checked(name, own) };
  }),
);

/** Whether a function is running that must not look for new objects. */
let refusesVainSearches = false;

/**
 * Runs a function of a model, and refuses it if it looks for a new object in an array or collection that has only an equal one. Arrays compare
 * objects by identity, and Immutable.js does so with plain objects and arrays, so `list.includes({ kind: 'x' })` is false in every state.
 * Whether objects of the state are the same is tested by copies of them.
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

function checked(name: string, own: Method): Method {
  return function (sought, ...others) {
    const found = Reflect.apply(own, this, [sought, ...others]);
    if (!refusesVainSearches || (found !== false && found !== -1)) return found;
    if (isNew(sought) && hasEqual(this, sought))
      throw new ModelError(
        `searches for a new object with ${name}, which compares by identity and so misses equal objects. Compare fields with some((one) => one.kind === …), or use a List of objects created with value({ … }).`,
      );
    return found;
  };
}

const isNew = (sought: unknown): sought is object =>
  typeof sought === 'object' &&
  sought !== null &&
  !(sought instanceof ProcessId) &&
  !isMarkedFrozen(sought);

/** Whether a part of a state is equal. A function may tell its own new objects apart by identity, but a new one is never a part of the state. */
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

/** The key of plain data. */
function keyOf(value: unknown): string | undefined {
  try {
    return canonicalKey(value);
  } catch {
    return undefined;
  }
}
