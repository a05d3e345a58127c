/** The names of a role's functions in errors. They are cached because they also serve as keys, and each new string must be hashed again. */

import { getOrCreate } from '../../../language/collections.ts';

function namer(kind: string): (name: string) => string {
  const names = new Map<string, string>();
  return (name) => getOrCreate(names, name, () => `${kind} "${name}"`);
}

export const describeRoleAction = namer('action');
export const describeRoleTimer = namer('timer');
export const describeRoleHandler = namer('handler');
