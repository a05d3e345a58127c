/** Keeps `holds/core` from deploying a model that was never checked against the faults of a real service. */

import { ModelError } from '../../language/errors.ts';
import { COMMON_FAULTS, isAmong } from '../../language/spec/faults.ts';
import { scopesOf } from '../../language/spec/scopes.ts';
import type { Spec } from '../../language/spec/spec.ts';

/**
 * The faults that any real service must expect: it is restarted, and its network or queue loses and duplicates messages. Messages may also
 * be reordered (`never: ['overtaking']` rules that out), or arrive after a crash of their sender or receiver (`'outliving'`).
 */
export type ServiceFault = (typeof COMMON_FAULTS)[number] | 'overtaking' | 'outliving';

/** The values of a setting in all scopes. */
const valuesInScopes = (spec: Spec, setting: string) =>
  scopesOf(spec, true).map(
    (scope = '') => spec.scopes[scope]?.[setting] ?? spec.parameters[setting]?.default ?? 0,
  );

const hasAnyNetwork = (spec: Spec) => valuesInScopes(spec, 'network').includes('any');

const isPossible = (spec: Spec, fault: string) =>
  valuesInScopes(spec, fault).some((value) => value !== 0) ||
  ((fault === 'loss' || fault === 'duplication') && hasAnyNetwork(spec));

/** The faults that no scope of the spec allows for a role, so that no search has tried them. */
export const uncheckedFaults = (spec: Spec, role: string): readonly ServiceFault[] =>
  COMMON_FAULTS.filter((fault) => {
    const isProcessFault = fault === 'crash' || fault === 'restart';
    return !isPossible(spec, fault) || (isProcessFault && !isAmong(role, spec.choices.crashing));
  });

/**
 * @param never the faults that cannot happen in this service, or do not matter to it
 * @throws ModelError if any other fault is unchecked
 */
export function rejectUncheckedFaults(
  spec: Spec,
  role: string,
  never: readonly ServiceFault[],
): void {
  const missing = uncheckedFaults(spec, role).filter((fault) => !never.includes(fault));
  if (missing.length > 0)
    throw new ModelError(
      `${spec.name} was never checked with ${missing.join(', ')} for role ${role}, although any service must expect such faults. Add a scope that allows them. If they cannot happen in your service, declare that with never: [${missing.map((fault) => `'${fault}'`).join(', ')}].`,
    );
}

/** Warns if every search assumed stronger delivery guarantees than most services have. */
export function warnOfNetworkAssumptions(spec: Spec, never: readonly ServiceFault[]): void {
  const warn = (fault: ServiceFault, text: string) => {
    if (never.includes(fault)) return;
    const warning = `${spec.name} ${text} If this cannot happen in your service, declare that with never: ['${fault}'].`;
    // A browser has no process.
    (globalThis.process?.emitWarning ?? console.warn)(warning);
  };
  if (valuesInScopes(spec, 'network').every((order) => order === 'fifo'))
    warn(
      'overtaking',
      "was never checked with reordered messages, which a queue can deliver after a failure. Add a scope such as unordered: { network: 'unordered' }.",
    );
  if (spec.choices.connections.length > 0 && isPossible(spec, 'crash') && !hasAnyNetwork(spec))
    warn(
      'outliving',
      'was never checked with messages that survive a crash of their sender or receiver, as they do in a queue or an outbox. Its scopes use connections, which drop messages on a crash, so pass coreOf a spec without connections.',
    );
}
