import { ignoringErrors } from '../../../language/errors.ts';
import type { SystemAction } from '../../../language/model/instance.ts';
import { SET } from './key-slots.ts';
import type { Field, Parts, Slots } from './slots.ts';
import { trackedCollectionOf } from './tracked-collection.ts';

type Act = SystemAction['act'];

/**
 * Divides an action of the form `forEach(({ messages }) => messages, …)` into one subaction for each possible member of the Set, if the engine
 * stores that Set with a slot (an entry of the state vector) per member. Each subaction reads only what its member needs, so its memoised result
 * serves far more states. Any other action is returned unchanged.
 */
export function splitAction({ act, each }: SystemAction, slots: Slots): readonly Act[] {
  const field = each && slots.hasSplitSet ? fieldSelectedBy(each.arguments, slots) : undefined;
  if (each === undefined || field?.split?.kind !== SET) return [act];
  const { keys, capacity } = field.split;
  return Array.from({ length: capacity }, (_, index) => (state: never) => {
    const members: ReadonlySet<unknown> = Object(each.arguments(state));
    if (index >= keys.length || !members.has(keys[index])) return false;
    return each.act(state, trackedCollectionOf(members)?.keyAt(index));
  });
}

/** The field that a function returns in every state: it reads no other field, and does nothing with this one. */
function fieldSelectedBy(members: (state: never) => unknown, slots: Slots): Field | undefined {
  const { proxy: sentinel, revoke } = Proxy.revocable({}, {});
  revoke();
  const readFields = new Set<Field>();
  const objectWith = (parts: Parts): object => {
    const object = {};
    for (const [name, part] of parts)
      Object.defineProperty(object, name, {
        enumerable: true,
        get: () => ('parts' in part ? objectWith(part.parts) : readFields.add(part) && sentinel),
      });
    return object;
  };
  // The cast is safe because the state has the fields of the function's own system.
  const isSelected = ignoringErrors(() => members(objectWith(slots.parts) as never) === sentinel);
  return isSelected && readFields.size === 1 ? [...readFields][0] : undefined;
}
