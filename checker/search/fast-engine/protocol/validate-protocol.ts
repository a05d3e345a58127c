/**
 * Rejects a spec that does not fit its protocol before the search starts, so that a misspelt role or message kind gives an error instead of
 * being ignored.
 */

import { ModelError } from '../../../language/errors.ts';
import type { ProtocolInstance } from '../../../language/model/instance.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { rolesNamed } from '../../../language/spec/environment.ts';
import type { Environment } from '../../../language/spec/faults.ts';
import { requireKnown } from '../../../language/suggestions.ts';
import { byzantineCandidates } from '../protocol-state/fault-states.ts';
import { MAX_PROCESSES } from '../protocol-state/partitions.ts';

export function validateProtocol(instance: ProtocolInstance, configuration: Configuration): void {
  validateRoles(instance, configuration);
  validateKinds(instance, configuration.environment);
  validateByzantine(instance, configuration.environment);
}

/** @throws ModelError if a property, a bound, the history or the environment names a role that the protocol does not have. */
function validateRoles(
  { name, roles, history }: ProtocolInstance,
  { properties, bounds, environment }: Configuration,
): void {
  const references = [
    ...properties.flatMap(({ name, predicate, trigger = predicate }) =>
      [predicate, trigger].map((condition) => ({
        what: `property "${name}"`,
        role: 'role' in condition ? condition.role : undefined,
      })),
    ),
    ...bounds.map((bound) => ({
      what: `bound "${bound.name}"`,
      role: bound.measure.type === 'each' ? bound.measure.role : undefined,
    })),
    ...Object.keys(history?.observers ?? {}).map((role) => ({ what: 'the history', role })),
    ...rolesNamed(environment),
  ];
  const unknown = references.find(({ role }) => role !== undefined && !Object.hasOwn(roles, role));
  if (unknown !== undefined) {
    throw new ModelError(
      `${name}: ${unknown.what} names role ${unknown.role}, which does not exist. The roles are: ${Object.keys(roles).join(', ')}.`,
    );
  }
}

/** @throws ModelError if the option `connections` names a message kind that no role handles */
function validateKinds({ name, roles }: ProtocolInstance, { connections }: Environment): void {
  if (connections === 'all') return;
  const kinds = Object.values(roles).flatMap(({ on = {} }) => Object.keys(on));
  requireKnown(
    'message that a role receives',
    connections,
    [...new Set(kinds)],
    `${name}: connections: `,
  );
}

/** @throws ModelError if Byzantine faults are enabled, but there are too many processes or no eligible role declares an alphabet */
function validateByzantine(instance: ProtocolInstance, environment: Environment): void {
  const { name, processes } = instance;
  const { byzantine } = environment.budget;
  if (byzantine === 0) return;
  if (processes.length > MAX_PROCESSES)
    throw new ModelError(
      `${name}: byzantine=${byzantine} supports at most ${MAX_PROCESSES} processes, but the model has ${processes.length}.`,
    );
  if (byzantineCandidates(instance, environment).length === 0)
    throw new ModelError(
      `${name}: byzantine=${byzantine} requires a role that may become Byzantine to declare an "alphabet" of the messages it can forge.`,
    );
}
