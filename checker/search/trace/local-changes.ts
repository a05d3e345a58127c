import { filterEntries } from '../../language/collections.ts';
import { areEqualJson, type Json } from '../../language/values/canonical.ts';
import { describeChanges } from '../../language/values/describe-changes.ts';
import { type DecodedJson, decodeJson, isObject } from '../../language/values/json.ts';

/**
 * Describes the changes of a local state for a trace, one per line. If a string field changes, the process is taken to enter another phase,
 * and fields that are merely cleared are left out, such as the votes of a new leader, unless the property reads them.
 * @param reads the paths that the property reads, such as `server.votes`
 */
export function localChanges(
  before: Json,
  after: Json,
  reads: readonly string[] = [],
): readonly string[] {
  if (!isObject(before) || !isObject(after)) return describeChanges(before, after);
  const changed = Object.keys(after).filter(
    (name) => !areEqualJson(before[name] ?? null, after[name] ?? null),
  );
  const isCleared = (name: string) =>
    isEmpty(decodeJson(after[name] ?? null)) &&
    !reads.some((path) => path.split('.').includes(name));
  const isPhaseField = (name: string) =>
    typeof before[name] === 'string' && typeof after[name] === 'string';
  if (!changed.some(isPhaseField)) return describeChanges(before, after);
  const [old, now] = [before, after].map((state) =>
    filterEntries(state, ([name]) => !changed.includes(name) || !isCleared(name)),
  );
  return describeChanges(old ?? before, now ?? after);
}

/** Whether a value is null or an empty collection. */
function isEmpty(shape: DecodedJson): boolean {
  switch (shape.kind) {
    case 'scalar':
      return shape.text === 'none';
    case 'list':
    case 'set':
      return shape.items.length === 0;
    case 'map':
      return shape.entries.length === 0;
    case 'record':
      return false;
  }
}
