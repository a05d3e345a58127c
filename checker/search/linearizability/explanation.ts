/** Explains a violation of linearizability in a counterexample: which response is impossible, and how far the calls can be ordered. */

import type { CallForm, CallsForm } from '../../language/property/calls-form.ts';
import type { ProcessId } from '../../language/values/process-id.ts';
import { answeredText } from './call-text.ts';
import type { Order } from './linearizer.ts';
import { linearize } from './longest-order.ts';
import { isSame } from './same.ts';
import { type Call, endOf, type SequentialObject, type TimedCall } from './sequential-object.ts';
import { chartOf, textOf } from './text-chart.ts';

type SomeObject = SequentialObject<Call, unknown>;

/** Says why the calls of an execution are not linearizable: one line, an empty line, then a chart of the calls. */
export function reasonOf(
  calls: readonly TimedCall[],
  clients: readonly ProcessId[],
  object: SomeObject,
  kept: Order,
): string {
  const last = lastAnswer(calls);
  const misfit = calls.find((one) => endOf(one) === 'answered' && one.to === last)!;
  const keeping = kept === 'real-time' ? 'real time' : "each client's own order";
  const most = longestLinearization(calls, object, kept).map(
    (one) => `${one.client} ${answeredText(one.call, one.answer)}`,
  );
  const summary = `no order of the calls that respects ${keeping} explains ${misfit.client}'s ${textOf(misfit)}; the longest possible order: ${most.join(', ') || 'none'}`;
  return [summary, '', ...chartOf(calls, clients)].join('\n');
}

/** The calls of an execution as plain data for a trace, with their positions in a longest linearization. */
export function callsFormOf(
  calls: readonly TimedCall[],
  object: SomeObject,
  keeps: Order,
): CallsForm {
  const order = longestLinearization(calls, object, keeps);
  const formOf = (one: TimedCall): CallForm => {
    const { client, call, from, to, answer } = one;
    const at = order.findIndex((other) => other.client === client && other.from === from);
    const placed = order[at];
    return {
      client: String(client),
      text: textOf(one),
      from,
      ...(to === undefined ? {} : { to }),
      end: endOf(one),
      ...(placed && { place: at + 1 }),
      ...(placed &&
        !isSame(answer, placed.answer) && { instead: answeredText(call, placed.answer) }),
    };
  };
  return { keeps, calls: calls.map(formOf) };
}

/**
 * A linearization of as many calls as possible. In a shortest counterexample only the last response is wrong, so the calls before it are
 * tried first.
 */
function longestLinearization(
  calls: readonly TimedCall[],
  object: SomeObject,
  keeps: Order,
): readonly TimedCall[] {
  const last = lastAnswer(calls);
  const before = calls.flatMap((one): readonly TimedCall[] => {
    const { client, call, from, to = last } = one;
    if (from >= last) return [];
    return to < last ? [one] : [{ client, call, from }];
  });
  const most = linearize(before, object, keeps);
  return most.isLinearizable ? most.order : linearize(calls, object, keeps).order;
}

const lastAnswer = (calls: readonly TimedCall[]): number =>
  Math.max(...calls.map((one) => (endOf(one) === 'answered' ? one.to! : 0)));
