/** The methods of Immutable.js that access a single entry, so that a recorder of reads need not count them as reading the whole value. */

import { isIndexed, isSet } from 'immutable';

/** What a method does with its entry: return it, test for its presence, compute its new value from the old, or only write it. */
type Access = 'get' | 'has' | 'update' | 'write';

const KEYED_METHODS = new Map<string, { access: Access; takesPath?: true; isForSets?: true }>([
  ['get', { access: 'get' }],
  ['getIn', { access: 'get', takesPath: true }],
  ['has', { access: 'has' }],
  ['hasIn', { access: 'has', takesPath: true }],
  ['includes', { access: 'has', isForSets: true }],
  ['contains', { access: 'has', isForSets: true }],
  ['update', { access: 'update' }],
  ['updateIn', { access: 'update', takesPath: true }],
  ['add', { access: 'write' }],
  ['set', { access: 'write' }],
  ['setIn', { access: 'write', takesPath: true }],
  ['delete', { access: 'write' }],
  ['deleteIn', { access: 'write', takesPath: true }],
  ['remove', { access: 'write' }],
  ['removeIn', { access: 'write', takesPath: true }],
]);

/** The entry of a collection or a Record that a call accesses, as a path of keys; undefined if the call may depend on other entries. */
export function keyedAccess(
  target: object,
  method: string,
  [first]: readonly unknown[],
): { readonly access: Access; readonly keys: readonly unknown[] } | undefined {
  const row = KEYED_METHODS.get(method);
  if (row === undefined || (row.isForSets && !isSet(target))) return undefined;
  const keys = row.takesPath ? Array.from(Object(first)) : [first];
  const isFromEnd = isIndexed(target) && Number(keys[0]) < 0;
  if (keys.length === 0 || isFromEnd || typeof first === 'function') return undefined;
  return { access: row.access, keys };
}
