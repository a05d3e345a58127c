/** Implements `view: 'object'`: lends the restored objects of mutable roles to the functions of a spec, which may only read them. */

import { getOrCreate } from '../../collections.ts';
import { DynamicVariable } from '../../dynamic-variable.ts';
import { canonicalKey } from '../../values/canonical-key.ts';
import { ProcessId } from '../../values/process-id.ts';
import { PEEK, PROXY_TARGET } from '../../values/state-value.ts';
import type { ModelInstance } from '../instance.ts';
import { definitionOf, restoreObjects } from './pure-role.ts';
import { builtInItemsOf } from './serialise.ts';
import {
  formatPath,
  type KeyPath,
  reject,
  SELF,
  type Snapshot,
  snapshotField,
} from './snapshot.ts';

interface ObjectView {
  /** Each object of a local state with its path, the root first. */
  readonly paths: ReadonlyMap<object, KeyPath>;
  /** The original `contentsOf` each of them. */
  contents: readonly (readonly unknown[])[];
  /** The local state as the running function received it, which may be a proxy that records reads. */
  tracked?: object | undefined;
}

/** Occurs in the canonical key of a field's snapshot if the field's value depends on more than that snapshot. */
const DEPENDENT_TAG = /"~":"(link|closure|processes)"/;

/**
 * The engine memoises a function by the fields of the local state that it reads, and reports show only those. So each field of the root
 * becomes an accessor that repeats the read on the local state.
 */
function createView(paths: ObjectView['paths'], local: Snapshot): ObjectView {
  const view: ObjectView = { paths, contents: [] };
  const [root = {}] = paths.keys();
  for (const name of Reflect.ownKeys(root)) {
    let value: unknown = Reflect.get(root, name);
    const isDependent = DEPENDENT_TAG.test(canonicalKey(local[snapshotField(String(name))]));
    const access = (next: unknown) => {
      if (view.tracked) Reflect.get(view.tracked, name);
      if (view.tracked && isDependent) Reflect.get(view.tracked, PROXY_TARGET);
      value = next;
      return value;
    };
    Object.defineProperty(root, name, { get: () => access(value), set: access });
  }
  view.contents = Array.from(paths.keys(), contentsOf);
  return view;
}

function contentsOf(object: object): readonly unknown[] {
  const contents: unknown[] = [Object.getPrototypeOf(object), ...(builtInItemsOf(object) ?? [])];
  for (const key of Reflect.ownKeys(object)) contents.push(key, Reflect.get(object, key));
  return contents;
}

/** Comparing finds more than freezing would: collections cannot be frozen, and sloppy code ignores a failed assignment. */
function rejectChanges(view: ObjectView, local: Snapshot): void {
  const { tracked, contents } = view;
  view.tracked = undefined;
  for (const [index, [object, path]] of [...view.paths].entries()) {
    const [before, after] = [contents[index]!, contentsOf(object)];
    if (after.length !== before.length || after.some((item, at) => !Object.is(item, before[at])))
      reject(`changes state${formatPath(path)} of ${local[SELF]}. ${ONLY_READ}`);
  }
  view.tracked = tracked;
}

const ONLY_READ =
  'It may only read the object: work on a copy, as toSorted does, and call no getter or method that writes a field.';

/** The unchanged views of each local state that no function is using. The key is its identity, because clones differ in their order. */
const idleViews = new WeakMap<Snapshot, ObjectView[]>();

/** The views that the running function has received, with their local states. */
const lent = new DynamicVariable<Map<ObjectView, Snapshot> | undefined>(undefined);

/** The object of a local state whose role has `view: 'object'`. Any other value is returned as it is. */
export function objectOf(model: ModelInstance, tracked: unknown): unknown {
  if (!model.processes.some(({ role }) => definitionOf(role)?.view === 'object')) return tracked;
  const local: Snapshot = Object(tracked)[PEEK] ?? Object(tracked);
  const self = local[SELF];
  if (!(self instanceof ProcessId)) return tracked;
  const view = idleViews.get(local)?.pop() ?? createView(restoreObjects(model, self, local), local);
  view.tracked = Object(tracked);
  lent.value?.set(view, local);
  return view.paths.keys().next().value;
}

/** Runs a function that uses `objectOf`, and keeps the objects for later calls. @throws ModelError if it changes one */
export function readingObjects<Result>(run: () => Result): Result {
  const views = new Map<ObjectView, Snapshot>();
  let result: Result;
  try {
    result = lent.with(views, run);
  } finally {
    for (const [view, local] of views) rejectChanges(view, local);
  }
  // Any other result may contain parts of the objects, which the caller reads later, and freezes.
  if (Object(result) !== result)
    for (const [view, local] of views) getOrCreate(idleViews, local, () => []).push(view);
  return result;
}
