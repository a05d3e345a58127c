/** The warnings about behaviour of real database sessions that a check did not explore. */

import type { Finding } from '../../../language/findings/finding.ts';
import { truncateLine } from '../../tasks/step-text.ts';
import type { ServerRequest } from '../contract.ts';

export const lastingSubscriptionWarning = (server: string, channel: string): Finding => ({
  code: 'subscription-outlives-execution',
  subject: channel,
  seen: `A task subscribed to ${channel} on ${server}, but its client did not subscribe again when the task was repeated.`,
  why: 'Later executions began with the subscription in place, so a message that is sent before it was not explored.',
  remedy: 'Unsubscribe at the end of the task, or subscribe before the check.',
});

export const inheritedSettingWarning = (server: string, statement: string): Finding => ({
  code: 'inherited-setting',
  subject: server,
  seen: `A task got a connection to ${server} on which another task's "${truncateLine(statement, 80)}" was still in effect.`,
  why: 'A pool may give each statement another connection, but only the choices of a warm pool were explored.',
  remedy:
    'Use SET LOCAL in a transaction, or keep the connection until you have reset the setting.',
});

export const abandonedRequestWarning = ({ task, text }: ServerRequest): Finding => ({
  code: 'abandoned-request',
  subject: task?.name ?? '',
  seen: `Task ${task?.name} closed its connection right after writing "${truncateLine(text, 80)}".`,
  why: 'A real server may still carry out that request later, even after a retry, but only its loss was explored.',
  remedy: 'Await the request, or make sure that it is idempotent and accept this warning.',
});
