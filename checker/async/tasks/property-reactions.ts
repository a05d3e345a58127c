/** Determines whether a spec's properties take a task's failure or hang into account. Holds reports only those that no property expects. */

import { isCollection } from 'immutable';
import type { PropertyTest } from '../../language/model/monitor.ts';
import { isPlain } from '../../language/values/canonical-key.ts';

/** The path of a task's status in a state: `['worker']` or `['server', 'ann']`. */
type TaskPath = readonly string[];

/**
 * How the properties of a spec treat a failure. One of them may read the error or take another branch because of the failure, or even
 * require it to meet a witness or a goal.
 */
export type Reaction = (typeof REACTIONS)[number];

const REACTIONS = ['ignores', 'notices', 'expects'] as const;

export const stronger = (first: Reaction, other: Reaction): Reaction =>
  REACTIONS.indexOf(first) < REACTIONS.indexOf(other) ? other : first;

/**
 * Finds out how properties treat a failed task, by evaluating them again as if the task had another status. Reading `at` is not enough:
 * `at !== 'done' || …` says nothing about failures.
 * @param statuses the statuses from which a property must distinguish the failure to notice it
 */
export function reactionTo(
  tests: readonly PropertyTest[],
  state: object,
  task: TaskPath,
  statuses: readonly string[],
): Reaction {
  const before = withStatus(state, task, 'running');
  const reactions = tests.map((test): Reaction => {
    const actual = evaluate(test, state, before);
    const readsError = actual.reads.includes([...task, 'error'].join('.'));
    if (readsError && test.kind === 'safety') return 'notices';
    const evaluateWith = (status: string) =>
      evaluate(test, withStatus(state, task, status), before);
    const isMet = test.kind !== 'safety' && actual.holds;
    if (isMet && !evaluateWith('running').holds && !evaluateWith('done').holds) return 'expects';
    const differs = statuses
      .map(evaluateWith)
      .every(
        ({ holds, reads }) => holds !== actual.holds || String(reads) !== String(actual.reads),
      );
    if (readsError || differs) return 'notices';
    const states = [state, ...statuses.map((status) => withStatus(state, task, status))];
    const isDistinguished =
      statuses.length > 1 &&
      test.kind === 'safety' &&
      distinguishes(test, states, before, task, actual.primitives);
    return isDistinguished ? 'notices' : 'ignores';
  });
  return reactions.reduce(stronger, 'ignores');
}

/**
 * Whether an invariant would distinguish the first state from the others if one of its inputs were different. One that destructures all its fields
 * reads the same ones on every branch, and is true in all these states.
 */
function distinguishes(
  test: PropertyTest,
  states: readonly object[],
  before: object,
  task: TaskPath,
  inputs: ReadonlyMap<string, unknown>,
): boolean {
  const status = [...task, 'at'].join('.');
  if (!inputs.has(status)) return false;
  return [...inputs].some(
    ([path, value]) =>
      path !== status &&
      otherValues(value).some((other) => {
        const [failed, ...rest] = states.map(
          (state) => evaluate(test, state, before, new Map([[path, other]])).holds,
        );
        return rest.every((holds) => holds !== failed);
      }),
  );
}

function otherValues(value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [value - 1, value + 1, -Infinity, Infinity];
  return typeof value === 'string' ? ['', `${value}?`] : [!value];
}

/** Whether a property that can see a task waiting forever reads the status of this one. Invariants cannot tell waiting from running. */
export const noticesWaiting = (
  tests: readonly PropertyTest[],
  state: object,
  task: TaskPath,
): boolean =>
  tests.some(
    (test) =>
      test.kind === 'deadlock' ||
      (test.kind === 'liveness' &&
        evaluate(test, state, state).reads.includes([...task, 'at'].join('.'))),
  );

/** The state as it would be if the task had not failed. Its other fields are read only on demand, to keep memoisation effective. */
function withStatus(state: object, [name, ...rest]: TaskPath, status: string): object {
  if (name === undefined) return { ...state, at: status, error: undefined };
  return overlay(state, (key, value) =>
    key === name ? withStatus(Object(value), rest, status) : value,
  );
}

/**
 * The result of a predicate, and the fields that it has read, in order.
 * @param replaced the values that it sees instead of some primitive fields, by path
 */
function evaluate(
  test: PropertyTest,
  state: object,
  before: object,
  replaced?: ReadonlyMap<string, unknown>,
) {
  const reads: string[] = [];
  const primitives = new Map<string, unknown>();
  const watch = (value: object, prefix: string): object =>
    overlay(value, (key, field) => {
      const path = prefix + key;
      reads.push(path);
      if (isPlainData(field)) return watch(field, `${path}.`);
      if (isCollection(field)) return onUse(field, () => reads.push(`${path}.`));
      if (Object(field) === field) return field;
      primitives.set(path, field);
      return replaced?.has(path) ? replaced.get(path) : field;
    });
  try {
    return { holds: test.holds(watch(state, ''), before), reads, primitives };
  } catch {
    // A hypothetical state may be one that the property cannot handle. The search reports exceptions in real states.
    return { holds: false, reads, primitives };
  }
}

/** A proxy of a collection that reports each use of a field or a method. */
const onUse = (collection: object, note: () => void): object =>
  new Proxy(collection, {
    get(target, key) {
      note();
      const member: unknown = Reflect.get(target, key);
      return typeof member === 'function' && key !== 'constructor' ? member.bind(target) : member;
    },
  });

const isPlainData = (value: unknown): value is object => Array.isArray(value) || isPlain(value);

/**
 * A stand-alone proxy for an object, whose fields pass through a function. A proxy of the object itself could not replace frozen fields.
 */
const overlay = (source: object, read: (key: string, value: unknown) => unknown): object =>
  new Proxy(Array.isArray(source) ? [...source] : {}, {
    get: (_, key) =>
      typeof key === 'string' ? read(key, Reflect.get(source, key)) : Reflect.get(source, key),
    has: (_, key) => key in source,
    ownKeys: () => Reflect.ownKeys(source),
    getOwnPropertyDescriptor(target, key) {
      const descriptor = Reflect.getOwnPropertyDescriptor(source, key);
      return (
        Reflect.getOwnPropertyDescriptor(target, key) ??
        (descriptor && { ...descriptor, configurable: true })
      );
    },
  });
