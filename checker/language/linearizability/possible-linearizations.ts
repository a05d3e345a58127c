/**
 * The linearizability monitor of `keep: 'monitor'`: a history variable that tracks where the linearizations of the calls so far can end,
 * instead of the calls themselves.
 */

import { Map, Record, type RecordOf, Set } from 'immutable';
import type { ProcessId } from '../values/process-id.ts';
import { type CallEvent, resolveEvent } from './call-history.ts';
import { fromComparable, toComparable } from './comparable.ts';
import { isSame, keyOf } from './equality.ts';
import { type ClientCall, type MemoisedObject, memoisedObject } from './memoised-object.ts';
import type { AnyObject, Call } from './sequential-object.ts';

/** States, responses and operations pass through `toComparable`, since outcomes are members of a set. */
interface OutcomeFields {
  /** The state of the object. */
  readonly state: unknown;
  /** The responses of the pending calls that have taken effect, by client. */
  readonly effects: Map<ProcessId, unknown>;
  /** The operations that a crash interrupted and that have not taken effect, each with its count. */
  readonly abandoned: Map<unknown, number>;
}

/** The outcome of one or more linearizations of the calls so far. */
type Outcome = RecordOf<OutcomeFields>;
const Outcome = Record<OutcomeFields>({ state: null, effects: Map(), abandoned: Map() }, 'Outcome');

interface Fields {
  readonly pending: Map<ProcessId, Call | null>;
  /** Empty if the calls so far are not linearizable. A set, since an order of clients would not be symmetric. */
  readonly linearizations: Set<Outcome>;
}

/**
 * The outcomes of all linearizations of the calls so far. This has fewer states than the history, since it forgets the order of the calls.
 * To be canonical, it omits outcomes that follow from others when pending calls take effect.
 */
export type PossibleLinearizations = RecordOf<Fields>;
const PossibleLinearizations = Record<Fields>(
  { pending: Map(), linearizations: Set() },
  'PossibleLinearizations',
);

export const initialLinearizations = (
  clients: readonly ProcessId[],
  { initial }: AnyObject,
): PossibleLinearizations =>
  PossibleLinearizations({
    pending: Map(clients.map((client): [ProcessId, null] => [client, null])),
    linearizations: Set([Outcome({ state: toComparable(initial) })]),
  });

/** The linearizations that are possible after an event. */
export function linearizationsAfter(
  before: PossibleLinearizations,
  event: CallEvent,
  object: AnyObject,
): PossibleLinearizations {
  const { client } = event;
  const pending = before.pending.get(client, null);
  const change = resolveEvent(event, pending);
  if (change === undefined) return before;
  const afterCompletion =
    pending && change.ends
      ? withCompletion(before, pending, change, memoisedObject(object))
      : before;
  // A history has only calls that are declared for its object.
  const call = change.call as Call | undefined;
  return call === undefined
    ? afterCompletion
    : afterCompletion.set('pending', afterCompletion.pending.set(client, call));
}

function withCompletion(
  before: PossibleLinearizations,
  call: Call,
  { client, ends, answer: response }: CallEvent,
  object: MemoisedObject,
): PossibleLinearizations {
  const pending = before.pending.set(client, null);
  const outcomes = allOutcomes(before, object).flatMap((outcome) => {
    const { effects, abandoned } = outcome;
    if (
      ends === 'answered' &&
      !(effects.has(client) && isSame(effects.get(client), toComparable(response)))
    )
      return [];
    if (effects.has(client)) return [outcome.set('effects', effects.remove(client))];
    const interrupted = abandoned.update(toComparable({ client, call }), 0, (count) => count + 1);
    return [outcome.set('abandoned', interrupted)];
  });
  return PossibleLinearizations({
    pending,
    linearizations: minimalOutcomes(outcomes, pending, object),
  });
}

/** The outcomes, and those that follow from them when pending calls take effect. */
function allOutcomes(
  { pending, linearizations }: PossibleLinearizations,
  object: MemoisedObject,
): readonly Outcome[] {
  const outcomes = new globalThis.Map(linearizations.map((outcome) => [keyOf(outcome), outcome]));
  // The iteration includes outcomes that are added during it.
  for (const outcome of outcomes.values())
    for (const next of nextOutcomes(outcome, pending, object)) {
      const key = keyOf(next);
      if (!outcomes.has(key)) outcomes.set(key, next);
    }
  return [...outcomes.values()];
}

/** The outcomes that follow from none of the others. */
function minimalOutcomes(
  outcomes: readonly Outcome[],
  pending: PossibleLinearizations['pending'],
  object: MemoisedObject,
): Set<Outcome> {
  const minimal = new globalThis.Map(outcomes.map((outcome) => [keyOf(outcome), outcome]));
  for (const outcome of outcomes)
    for (const next of nextOutcomes(outcome, pending, object)) minimal.delete(keyOf(next));
  return Set(minimal.values());
}

/** The outcomes after one more call takes effect. */
function nextOutcomes(
  outcome: Outcome,
  pending: PossibleLinearizations['pending'],
  object: MemoisedObject,
): readonly Outcome[] {
  const { effects, abandoned } = outcome;
  const state = fromComparable(outcome.state);
  const afterPending = [...pending].flatMap(([client, call]) => {
    if (call === null || effects.has(client)) return [];
    const effect = object.apply(state, call, client)?.map(toComparable);
    if (effect === undefined) return [];
    return [outcome.merge({ state: effect[0], effects: effects.set(client, effect[1]) })];
  });
  const afterAbandoned = [...abandoned].flatMap(([operation, count]) => {
    // The keys are made of operations.
    const { client, call } = fromComparable(operation) as ClientCall;
    const effect = object.apply(state, call, client);
    if (effect === undefined) return [];
    const remaining = count > 1 ? abandoned.set(operation, count - 1) : abandoned.remove(operation);
    return [outcome.merge({ state: toComparable(effect[0]), abandoned: remaining })];
  });
  return [...afterPending, ...afterAbandoned];
}
