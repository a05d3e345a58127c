/**
 * Decodes a state vector into real values, which record no reads. A type invariant runs in every state, but each field takes few values, so
 * the collections that have one slot per key are cached.
 */

import { markFrozen } from '../../../language/values/canonical-key.ts';
import { sizeLimits } from '../size-limits.ts';
import { type CollectionEntry, MAP } from './key-slots.ts';
import { type Field, type Parts, widthOf } from './slots.ts';

type Ids = Int32Array | readonly number[];

/** @param collectionOf gives the value of a field that has one slot per key */
export function plainState(
  parts: Parts,
  vector: Ids,
  collectionOf: (field: Field) => object,
): object {
  const state: Record<string, unknown> = {};
  for (const [name, part] of parts)
    if ('parts' in part) state[name] = plainState(part.parts, vector, collectionOf);
    else if (part.keys || part.split) state[name] = collectionOf(part);
    else state[name] = part.values.valueOf(vector[part.slot]!);
  return Object.freeze(state);
}

/** @param first the index in `vector` of the field's first slot */
export function plainCollection(field: Field, vector: Ids, first: number): object {
  const width = widthOf(field);
  let hash = 0;
  for (let index = 0; index < width; index++)
    hash = Math.imul(hash + vector[first + index]!, 0x9e3779b1);
  const bucket = (hash >>> 16) % sizeLimits.decodedCollections;
  const cached = field.decoded.get(bucket);
  let same = 0;
  while (same < width && cached?.ids[same] === vector[first + same]) same++;
  if (cached && same === width) return cached.collection;
  const ids = vector.slice(first, first + width);
  const collection = decode(field, ids);
  field.decoded.set(bucket, { ids, collection });
  return collection;
}

function decode({ keys = [], split, values }: Field, ids: Ids): object {
  const entries: CollectionEntry[] = [];
  (split?.keys ?? keys).forEach((key, index) => {
    if (!split || ids[index] !== 0) entries.push([key, values.valueOf(ids[index]!)]);
  });
  const collection = (split?.kind ?? MAP).make(entries);
  // Its keys and items are frozen already.
  markFrozen(collection);
  return collection;
}
