/** Explains a non-linearizable counterexample: which response is impossible, and how far the calls can be ordered. */

import type { CallJson, CallsJson } from '../property/calls-json.ts';
import type { ProcessId } from '../values/process-id.ts';
import { isSame } from './equality.ts';
import { formatResult } from './format-call.ts';
import type { Order } from './linearizer.ts';
import { linearize } from './longest-linearization.ts';
import { type AnyObject, callStatus, type TimedCall } from './sequential-object.ts';
import { drawCallChart, formatTimedCall } from './text-chart.ts';

/** Says why the calls of an execution are not linearizable: one line, an empty line, then a chart of the calls. */
export function explainNonLinearizable(
  calls: readonly TimedCall[],
  clients: readonly ProcessId[],
  object: AnyObject,
  ordering: Order,
): string {
  const last = lastResponseStep(calls);
  const culprit = calls.find((timed) => callStatus(timed) === 'answered' && timed.to === last)!;
  const constraint = ordering === 'real-time' ? 'real time' : "each client's own order";
  const longest = longestLinearization(calls, object, ordering).map(
    (timed) => `${timed.client} ${formatResult(timed.call, timed.answer)}`,
  );
  const summary = `no order of the calls that respects ${constraint} explains ${culprit.client}'s ${formatTimedCall(culprit)}; the longest possible order: ${longest.join(', ') || 'none'}`;
  return [summary, '', ...drawCallChart(calls, clients)].join('\n');
}

/**
 * The calls of an execution as plain data for a trace, with the order that must be respected, each call's position in a longest
 * linearization, and its result there if that differs from the recorded one.
 */
export function serializeCalls(
  calls: readonly TimedCall[],
  object: AnyObject,
  ordering: Order,
): CallsJson {
  const order = longestLinearization(calls, object, ordering);
  const serialize = (timed: TimedCall): CallJson => {
    const { client, call, from, to, answer: response } = timed;
    const index = order.findIndex((other) => other.client === client && other.from === from);
    const linearized = order[index];
    return {
      client: String(client),
      text: formatTimedCall(timed),
      from,
      ...(to === undefined ? {} : { to }),
      end: callStatus(timed),
      ...(linearized && { place: index + 1 }),
      ...(linearized &&
        !isSame(response, linearized.answer) && { instead: formatResult(call, linearized.answer) }),
    };
  };
  return { keeps: ordering, calls: calls.map(serialize) };
}

/**
 * A linearization of as many calls as possible. In a shortest counterexample only the last response is wrong, so the calls before it are
 * tried first.
 */
function longestLinearization(
  calls: readonly TimedCall[],
  object: AnyObject,
  ordering: Order,
): readonly TimedCall[] {
  const last = lastResponseStep(calls);
  const before = calls.flatMap((timed): readonly TimedCall[] => {
    const { client, call, from, to = last } = timed;
    if (from >= last) return [];
    return to < last ? [timed] : [{ client, call, from }];
  });
  const longest = linearize(before, object, ordering);
  return longest.isLinearizable ? longest.order : linearize(calls, object, ordering).order;
}

const lastResponseStep = (calls: readonly TimedCall[]): number =>
  Math.max(...calls.map((timed) => (callStatus(timed) === 'answered' ? timed.to! : 0)));
