/** The names of a role's functions in errors. They are cached because they also serve as keys, and each new string must be hashed again. */

import { getOrCreate } from '../../../language/collections.ts';

function namer(kind: string): (name: string) => string {
  const names = new Map<string, string>();
  return (name) => getOrCreate(names, name, () => `${kind} "${name}"`);
}

export const nameOfAction = namer('action');
export const nameOfTimer = namer('timer');
export const nameOfHandler = namer('handler');
