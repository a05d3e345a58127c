/** Decides whether the states of a protocol record its connections, and rejects the settings with which they cannot. */

import { ModelError } from '../errors.ts';
import type { ModelInstance } from '../model/instance.ts';
import { doesNotApply } from './any-network-rejection.ts';
import type { Environment } from './faults.ts';

/** The name of the first role whose processes handle the end of a connection. */
export const roleWithOnDisconnect = ({ processes }: ModelInstance): string | undefined =>
  processes.find(({ role }) => role.onDisconnect)?.roleName;

/** Without the fault and the handler, no step depends on whether a connection is open. */
export const tracksConnections = (model: ModelInstance, { budget }: Environment): boolean =>
  budget.disconnect > 0 || roleWithOnDisconnect(model) !== undefined;

/** Why `disconnect`, `overtake`, `close` and `onDisconnect` cannot be used, with the remedy; false if they can. */
export function whyNoConnections({ network, connections, budget }: Environment): string | false {
  if (network !== 'fifo')
    return "a connection keeps its messages in order. Set network: 'fifo' in every scope that uses it, after which a pass says nothing about reordered messages";
  if (connections.length === 0)
    return "no message is sent over a connection. Add connections: 'all' to the spec, or list the kinds";
  return (
    budget.byzantine > 0 &&
    'forged messages belong to no connection. Check traitors and connections in separate specs, although neither pass then covers the two together'
  );
}

/** @throws ModelError if a role has `onDisconnect`, and the environment does not support it */
export function validateOnDisconnect(
  spec: string,
  model: ModelInstance,
  environment: Environment,
): void {
  const role = roleWithOnDisconnect(model);
  const reason = role !== undefined && (whyNoConnections(environment) || whyEndless(environment));
  if (reason)
    throw new ModelError(
      `${spec}: onDisconnect of role ${role} cannot be checked, because ${reason}.`,
    );
}

/** @throws ModelError if the environment does not support a `close`, or if its peer is the process itself */
export function validateClose(location: string, environment: Environment, isSelf: boolean): void {
  if (environment.isAny) throw new ModelError(`${location}: ${doesNotApply(['it calls close'])}`);
  const reason = isSelf
    ? 'a process has no connection to itself. Pass a peer'
    : whyNoConnections(environment);
  if (reason)
    throw new ModelError(`${location} calls close, which cannot be checked, because ${reason}.`);
}

/** Whether faults can end any number of connections in one execution. */
export const hasEndlessBreaks = ({ budget }: Environment): boolean =>
  budget.disconnect + Math.min(budget.crash, budget.restart) === Infinity;

function whyEndless(environment: Environment): string | false {
  return (
    hasEndlessBreaks(environment) &&
    environment.equalMessages === 'kept' &&
    "notices would pile up without limit. Give disconnect and crash a finite budget, or merge equal notices with equalMessages: 'merged'"
  );
}
