/**
 * A fake is constructed in real time but runs on a virtual clock. This file moves the dates in its initial data to virtual time, and finds
 * those that it cannot move.
 */

import { ignoringErrors } from '../../../language/errors.ts';
import { runInRuntime } from '../../runtime/runtime.ts';
import { START } from '../../runtime/virtual-host.ts';
import { capture } from '../../tasks/values/capture.ts';
import { nameOf } from '../../tasks/values/class-table.ts';
import { isLeaf, type JsonTree } from '../../tasks/values/tree.ts';
import { FakeRuntime } from './fake-runtime.ts';

const MINUTE = 60_000;
const YEAR = 365 * 24 * 60 * MINUTE;

/** How long before `inEveryOrder` a fake may have been constructed. */
const MAX_AGE = 60 * MINUTE;

/** The time that a number of milliseconds or seconds, or an ISO date, stands for, if that is near the real present. */
function recentTimeOf(leaf: unknown, now: number): number | undefined {
  const time = timeOf(leaf);
  return time > now - YEAR && time < Math.max(START, now + 2 * YEAR) ? time : undefined;
}

function timeOf(leaf: unknown): number {
  if (typeof leaf === 'number') return leaf < 1e11 ? leaf * 1000 : leaf;
  return typeof leaf === 'string' && /^\d{4}-\d\d-\d\d/.test(leaf) ? Date.parse(leaf) : Number.NaN;
}

/** A date in a fake's initial data that may have been meant relative to the real present. */
export interface RecentDate {
  readonly path: string;
  /** Whether it has seconds or milliseconds, which suggests that it was computed from the real clock. */
  readonly isPrecise: boolean;
}

/** The dates that were computed from the real clock, or that lie between the real present and the start of the virtual clock. */
export function recentDatesIn(
  tree: JsonTree,
  path: string,
  now = Date.now(),
): readonly RecentDate[] {
  if (typeof tree !== 'object' || tree === null) {
    const time = recentTimeOf(tree, now);
    if (time === undefined) return [];
    const isPrecise = time % MINUTE !== 0;
    return isPrecise || (time > now && time < START) ? [{ path, isPrecise }] : [];
  }
  if (isLeaf(tree)) return [];
  const { kind, contents = [], fields = [] } = tree;
  return [
    ...contents.flatMap((child, index) =>
      recentDatesIn(child, kind === 'Array' ? `${path}[${index}]` : path, now),
    ),
    ...fields.flatMap(([name, child]) => recentDatesIn(child, `${path}.${name}`, now)),
  ];
}

/**
 * The initial data of a fake as it would be if its constructor had run at the start of the virtual clock. A fake exists before Holds sees
 * it, so this constructs a second one, and takes over its dates if nothing else differs.
 * @param tree the data of the fake
 */
export function atVirtualTime(fake: object, tree: JsonTree): JsonTree {
  if (!recentDatesIn(tree, '').some(({ isPrecise }) => isPrecise)) return tree;
  const [real, virtual] = [fake, constructAgain(fake)].map(
    (value) => capture(value, 'a fake', { keyOf: nameOf, allows: () => true }).tree,
  );
  const now = Date.now();
  const dates = new Map<unknown, unknown>();
  const isSame = (value: unknown, other: unknown): boolean => {
    if (typeof value === 'object' && value !== null)
      return Object.keys({ ...value, ...Object(other) }).every((key) =>
        isSame(Reflect.get(value, key), Reflect.get(Object(other), key)),
      );
    if (value === other) return true;
    dates.set(value, other);
    return Math.abs(timeOf(value) - now - (timeOf(other) - START)) < MAX_AGE;
  };
  if (!isSame(real, virtual)) return tree;
  return JSON.parse(JSON.stringify(tree), (_, leaf) => dates.get(leaf) ?? leaf);
}

/** Undefined if the constructor needs arguments. */
function constructAgain({ constructor }: object): unknown {
  if (typeof constructor !== 'function' || constructor.length > 0) return undefined;
  return ignoringErrors(() =>
    runInRuntime(new FakeRuntime(), () => Reflect.construct(constructor, [])),
  );
}
