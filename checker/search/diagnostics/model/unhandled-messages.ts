/** Warns about messages that no receiver handles, which usually means a misspelt kind or the wrong receiver. */

import { suggestion } from '../../../language/suggestions.ts';
import { joinNames } from '../../../language/values/format.ts';
import { type DiagnosticEvidence, mergeEvidence, reportUnless } from '../../engine/evidence.ts';
import type { FinishedSearch } from '../detector.ts';

/**
 * Finds the kinds of messages that were sent only to roles without a handler for them. The evidence also lists the handled kinds, which
 * disprove the findings of other scopes.
 * After an incomplete search, a message may yet be sent to a role that handles it.
 */
export function findUnhandledMessages(search: FinishedSearch): DiagnosticEvidence {
  const { model } = search.configuration;
  const kindsOf = new Map(
    model.processes.map(({ roleName, role }) => [roleName, Object.keys(role.on ?? {})]),
  );
  const evidence = [...(search.sent ?? [])].sort().map(([kind, roles]): DiagnosticEvidence => {
    const receivers = [...roles].sort();
    const handlers = [...kindsOf].flatMap(([role, kinds]) => (kinds.includes(kind) ? role : []));
    const isHandled = receivers.some((role) => handlers.includes(role));
    if (!isHandled && handlers.length > 0 && !search.complete) return {};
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
