import { isOrdered, Map } from 'immutable';
import { isPlain } from '../../language/values/canonical-key.ts';
import type { Cloner } from '../../language/values/clones.ts';
import { ProcessId } from '../../language/values/process-id.ts';

/**
 * A copy of the state of a plain system, or of a history. Its maps from processes keep their order as long as that is the initial one,
 * which a function may rely on.
 */
export function copyOfFields(value: unknown, initial: unknown, copier: Cloner): unknown {
  if (typeof value !== 'object' || value === null || !isPlain(value))
    return copyOfField(value, initial, copier);
  const entries = Object.entries(value).map(([name, item]) => [
    name,
    copyOfField(item, Reflect.get(Object(initial), name), copier),
  ]);
  return Object.fromEntries(entries);
}

const copyOfField = (value: unknown, initial: unknown, copier: Cloner): unknown =>
  isFamily(value) && isFamily(initial) && value.keySeq().equals(initial.keySeq())
    ? copier.oneOf(value, () =>
        Map(value.toArray().map(([key, item]) => [key, copier.copyOf(item)])),
      )
    : copier.copyOf(value);

const isFamily = (value: unknown): value is Map<unknown, unknown> =>
  !isOrdered(value) && Map.isMap(value) && value.keySeq().every((key) => key instanceof ProcessId);
