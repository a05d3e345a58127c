import { isOrdered, Map } from 'immutable';
import { isPlain } from '../../language/values/canonical-key.ts';
import type { Cloner } from '../../language/values/clones.ts';
import { ProcessId } from '../../language/values/process-id.ts';

/**
 * Clones the state of a state-machine model, or a history variable, so that a purity check can evaluate a function on an equal value. A map
 * keyed by process ids keeps its order if that is the initial order, because a function may rely on it.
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
