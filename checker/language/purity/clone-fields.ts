import { isOrdered, Map, Seq } from 'immutable';
import { isPlain } from '../values/canonical-key.ts';
import { ProcessId } from '../values/process-id.ts';
import type { Cloner } from './clones.ts';

/**
 * Clones the state of a state-machine model, or a history variable, so that a purity check can evaluate a function on an equal value. A map
 * keyed by process ids keeps its order if that is the initial order, because a function may rely on it.
 */
export function cloneFields(value: unknown, initial: unknown, cloner: Cloner): unknown {
  if (!isPlain(value)) return cloneField(value, idsOf(initial), cloner);
  const entries = Object.entries(value).map(([name, item]) => [
    name,
    cloneField(item, idsOf(Reflect.get(Object(initial), name)), cloner),
  ]);
  return Object.fromEntries(entries);
}

const idsOf = (value: unknown) => (isProcessMap(value) ? [...value.keys()] : undefined);

/** @param order the keys of the field's initial value, if that is a map keyed by process ids */
export const cloneField = (
  value: unknown,
  order: readonly unknown[] | undefined,
  cloner: Cloner,
): unknown =>
  order && isProcessMap(value) && value.keySeq().equals(Seq(order))
    ? cloner.cloneObject(value, () =>
        Map(value.toArray().map(([key, item]) => [key, cloner.copyOf(item)])),
      )
    : cloner.copyOf(value);

const isProcessMap = (value: unknown): value is Map<unknown, unknown> =>
  !isOrdered(value) && Map.isMap(value) && value.keySeq().every((key) => key instanceof ProcessId);
