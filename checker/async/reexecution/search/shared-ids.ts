/**
 * `serializable` masks generated ids, but it can still see which of them are equal. That reveals the race of get-or-create, whether the ids are
 * returned or stored. It causes only a warning, because generated values can be equal by chance.
 */

import { addCount, groupBy, minBy } from '../../../language/collections.ts';
import type { Finding } from '../../../language/findings/finding.ts';
import type { FinalData, Mask } from './final-data.ts';

/** For places such as `ann.result and db.carts.id`, the number of pairs of equal generated ids in them. */
export type SharedIds = ReadonlyMap<string, number>;

/** An id that a sequence or a stream has counted out, and that those of other tables therefore have too. */
const COUNTED = /^[^a-z]*$/i;

/** An id at a path in the result of a task or in a part of the world, which has that name. */
type IdUse = Readonly<Record<'name' | 'path' | 'id', string>>;

/** @param world the names in the outcome that are not results of tasks */
export function sharedIds(outcome: FinalData, world: readonly string[], mask: Mask): SharedIds {
  const uses = Object.entries(outcome).flatMap(([name, data]) =>
    [...mask.idsIn({ [name]: data })].flatMap(([path, ids]) =>
      ids.map((id) => ({ name, path, id })),
    ),
  );
  const placesOf = (first: IdUse, second: IdUse) => {
    if (first.path === second.path) return `two values of ${first.path}`;
    const areOfTwoTasks =
      first.name !== second.name && ![first, second].some(({ name }) => world.includes(name));
    const isComparable = areOfTwoTasks || !COUNTED.test(first.id);
    return isComparable ? [first.path, second.path].sort().join(' and ') : [];
  };
  const shared = new Map<string, number>();
  for (const all of groupBy(uses, ({ id }) => id).values())
    for (const [index, first] of all.entries())
      for (const places of all.slice(index + 1).flatMap((second) => placesOf(first, second)))
        addCount(shared, places, 1);
  return shared;
}

/** The pairs that two outcomes of one schedule have in common. Any others were equal by chance. */
export const commonIds = (first: SharedIds, second: SharedIds): SharedIds =>
  new Map([...first].map(([places, count]) => [places, Math.min(count, second.get(places) ?? 0)]));

/** Places whose ids differ, although they are equal in the nearest serial execution; undefined if some serial execution has no others. */
export function findDifferingIds(
  actual: SharedIds,
  serial: readonly SharedIds[],
): string | undefined {
  const missing = serial.map((shared) =>
    [...shared].filter(([places, count]) => count > (actual.get(places) ?? 0)),
  );
  return minBy(missing, ({ length }) => length)?.[0]?.[0];
}

export const idsDiffer = (places: string): Finding => ({
  code: 'generated-ids-differ',
  subject: 'serializable',
  seen: `In one interleaving, ${places} are different generated values, although they are equal in the nearest serial order with that outcome.`,
  why: 'Two tasks may each have created something that should exist once, which serializable misses because it ignores generated values.',
  remedy:
    'Compare the two with atEnd to see that interleaving. If they may differ, list them in ignore.',
});
