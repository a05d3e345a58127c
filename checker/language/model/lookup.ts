/** Looks up roles and timers by name for a handler's context, and rejects names that look misspelt. */

import { ModelError } from '../errors.ts';
import { intendedName } from '../suggestions.ts';
import type { ProcessId } from '../values/process-id.ts';
import type { ProtocolInstance } from './instance.ts';

/**
 * The processes of a role. An unknown role has none, because it may exist with other parameters.
 * @throws ModelError if the name looks misspelt. A message to `all('sever')` would otherwise go to nobody.
 */
export function idsOfRole(
  { roles, processes }: Pick<ProtocolInstance, 'roles' | 'processes'>,
  role: string,
): readonly ProcessId[] {
  const intended = Object.hasOwn(roles, role) ? undefined : intendedName(role, Object.keys(roles));
  if (intended !== undefined)
    throw new ModelError(`There is no role named "${role}". Did you mean ${intended}?`);
  return processes.filter(({ roleName }) => roleName === role).map(({ id }) => id);
}

/**
 * Names a receiver that is not a process of the protocol, and says why, to end a sentence such as "client sends ask to …".
 * @throws ModelError if it looks like the misspelt name of a role
 */
export function describeUnknownReceiver(
  protocol: Pick<ProtocolInstance, 'name' | 'roles' | 'processes'>,
  to: ProcessId,
): string {
  const count = String(to) === to.role ? idsOfRole(protocol, to.role).length : 0;
  return count > 1
    ? `'${to}', but that role has ${count} processes. Use send(id, message) for one of them, or sendAll(all('${to}'), message).`
    : `${to}, which is not a process of ${protocol.name}.`;
}

/**
 * The ticks until a timer is due; undefined if it is not running.
 * @param running the timers of a process that are running
 * @throws ModelError if the name looks misspelt. Other unknown timers may exist with other parameters.
 */
export function ticksOf(
  { roles }: Pick<ProtocolInstance, 'roles'>,
  running: Readonly<Record<string, number>>,
  timer: string,
): number | undefined {
  if (Object.hasOwn(running, timer)) return running[timer];
  const timerTables = Object.values(roles).map(({ timers = {} }) => timers);
  if (timerTables.some((table) => Object.hasOwn(table, timer))) return undefined;
  const intended = intendedName(String(timer), timerTables.flatMap(Object.keys));
  if (intended === undefined) return undefined;
  throw new ModelError(`There is no timer named "${timer}". Did you mean ${intended}?`);
}
