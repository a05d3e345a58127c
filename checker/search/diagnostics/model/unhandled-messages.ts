/** Warns about messages that no receiver handles, which usually means a misspelt kind or the wrong receiver. */

import type { ModelInstance } from '../../../language/model/instance.ts';
import { suggestion } from '../../../language/suggestions.ts';
import { joinNames } from '../../../language/values/format.ts';
import {
  type DiagnosticEvidence,
  mergeEvidence,
  type Receivers,
  reportUnless,
} from '../../engine/evidence.ts';

/**
 * Finds the kinds of messages that were sent only to roles without a handler for them. The evidence also lists the handled kinds, which
 * disprove the findings of other scopes.
 * @param isComplete whether the search was complete. Otherwise a message may yet be sent to a role that handles it
 */
export function findUnhandledMessages(
  model: ModelInstance,
  sent: Receivers,
  isComplete: boolean,
): DiagnosticEvidence {
  const kindsOf = new Map(
    model.processes.map(({ roleName, role }) => [roleName, Object.keys(role.on ?? {})]),
  );
  const evidence = [...sent].sort().map(([kind, roles]): DiagnosticEvidence => {
    const receivers = [...roles].sort();
    const handlers = [...kindsOf].flatMap(([role, kinds]) => (kinds.includes(kind) ? role : []));
    const isHandled = receivers.some((role) => handlers.includes(role));
    if (!isHandled && handlers.length > 0 && !isComplete) return {};
    return reportUnless(isHandled, {
      code: 'unhandled-message',
      subject: kind,
      seen: `"${kind}" is sent only to ${joinNames(receivers)}, ${handlers.length === 0 ? 'and no role has a handler for it' : `but its handler is in ${joinNames(handlers)}`}.`,
      why: 'The message is always ignored.',
      remedy:
        handlers.length === 0
          ? `Add a handler.${suggestion(kind, [...kindsOf.values()].flat())}`
          : 'Check the receiver, or add a handler.',
    });
  });
  return mergeEvidence(evidence);
}
