/**
 * The history variable that `calls()` adds to a protocol: the operations of all clients, without timestamps, so that executions with the
 * same history share a state.
 */

import { List, Map, Record, type RecordOf } from 'immutable';
import { ModelError } from '../errors.ts';
import { formatModelValue } from '../values/format.ts';
import type { ProcessId } from '../values/process-id.ts';
import { isSame } from './equality.ts';
import type { Call, TimedCall } from './sequential-object.ts';

/**
 * The operations of each client. Each operation records which others had completed when it was invoked. Together with each client's program
 * order, that is the whole real-time order.
 */
export type CallHistory = Map<ProcessId, ClientHistory>;

interface OperationFields {
  readonly call: unknown;
  /** The response; undefined while the operation is pending. */
  readonly answer: unknown;
  /** For each other client, the index of its last operation that completed before this invocation, if there is one. */
  readonly after: Map<ProcessId, number>;
}

export type HistoryOperation = RecordOf<OperationFields>;
const HistoryOperation = Record<OperationFields>(
  { call: null, answer: undefined, after: Map() },
  'Operation',
);

interface ClientFields {
  readonly finished: List<HistoryOperation>;
  readonly pending: HistoryOperation | null;
  /** Operations that a crash interrupted. They may take effect at any later time, or never, and get no response. */
  readonly abandoned: List<HistoryOperation>;
}

export type ClientHistory = RecordOf<ClientFields>;
const ClientHistory = Record<ClientFields>(
  { finished: List(), pending: null, abandoned: List() },
  'ClientHistory',
);

/** Shared, since constructing a record is slow. */
const NO_CALLS = ClientHistory();
const NO_OPERATION = HistoryOperation();

/** The completion of a client's call, the invocation of another, or both in this order, in one step. */
export interface CallEvent {
  readonly client: ProcessId;
  /** How the pending call ends: with a response, by a crash, or not at all. */
  readonly ends: 'answered' | 'abandoned' | null;
  /** The response, if the call completed. */
  readonly answer?: unknown;
  /** The call that is invoked, if one is. */
  readonly call?: unknown;
}

/** A client has invoked a call while another was pending. */
export class OverlappingCalls extends ModelError {}

/**
 * Validates an event against the client's pending call, and returns its effect. Returns undefined if the call stays pending through a
 * crash, because the client keeps it in its durable state.
 * @param pending the call whose response the client awaits; null if there is none
 */
export function resolveEvent(event: CallEvent, pending: unknown): CallEvent | undefined {
  const { client, ends, call } = event;
  if (pending === null) {
    if (ends !== 'answered') return { client, ends: null, call };
    throw new ModelError(
      `${client} completes a call that it never invoked. Check the \`answered\` function.`,
    );
  }
  if (ends === null)
    throw new OverlappingCalls(
      `${client} invokes ${formatModelValue(call)} while ${formatModelValue(pending)} is pending, but a client can have only one call at a time. If the response has arrived, \`answered\` must return it, with null for a missing value. If the client has stopped waiting, see "A client that gives up on a call" in docs/how-to/recipes-for-protocols.md.`,
    );
  return ends === 'abandoned' && call !== undefined && isSame(pending, call) ? undefined : event;
}

/**
 * Collects the calls of an execution, client by client.
 * @param events each with the number of its step
 */
export function collectCalls(
  events: Iterable<readonly [number, CallEvent | undefined]>,
  clients: readonly ProcessId[],
): readonly TimedCall[] {
  const calls: TimedCall[][] = clients.map(() => []);
  for (const [step, event] of events) {
    if (event === undefined) continue;
    const { client } = event;
    const clientCalls = calls[clients.indexOf(client)]!;
    const pending = clientCalls.at(-1)?.to === undefined ? clientCalls.at(-1) : undefined;
    const { ends, answer, call } = resolveEvent(event, pending?.call ?? null) ?? { ends: null };
    if (pending && ends) clientCalls.splice(-1, 1, { ...pending, to: step, answer });
    // `invoked` returns calls of the object.
    if (call !== undefined) clientCalls.push({ client, call: call as Call, from: step });
  }
  return calls.flat();
}

export const emptyHistory = (clients: readonly ProcessId[]): CallHistory =>
  Map(clients.map((client): [ProcessId, ClientHistory] => [client, NO_CALLS]));

/** The history after an event. It reads only how many operations the other clients have completed. */
export function withEvent(
  history: CallHistory,
  event: CallEvent,
  clients: readonly ProcessId[],
): CallHistory {
  const { client } = event;
  const before = history.get(client, NO_CALLS);
  const change = resolveEvent(event, before.pending?.call ?? null);
  if (change === undefined) return history;
  const afterCompletion =
    before.pending && change.ends ? withCompletion(before, before.pending, change) : before;
  if (change.call === undefined) return history.set(client, afterCompletion);
  let after = Map<ProcessId, number>();
  for (const other of clients) {
    const completed = other === client ? 0 : history.get(other, NO_CALLS).finished.size;
    if (completed > 0) after = after.set(other, completed - 1);
  }
  const pending = NO_OPERATION.set('call', change.call).set('after', after);
  return history.set(client, afterCompletion.set('pending', pending));
}

function withCompletion(
  before: ClientHistory,
  pending: HistoryOperation,
  { client, ends, answer }: CallEvent,
): ClientHistory {
  const { finished, abandoned } = before;
  if (ends === 'answered')
    return before
      .set('pending', null)
      .set('finished', finished.push(pending.set('answer', answer)));
  // The client's later calls need not follow an abandoned call, so only `after` orders it among them.
  const after = finished.size === 0 ? pending.after : pending.after.set(client, finished.size - 1);
  return before.set('pending', null).set('abandoned', abandoned.push(pending.set('after', after)));
}
