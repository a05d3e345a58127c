/**
 * Classifies a cycle of dependencies between transactions as an anomaly, such as write skew, and explains each dependency in a sentence.
 */

import type { Anomaly } from './levels.ts';
import type { Before } from './orders.ts';

/** The anomaly that a cycle proves: each of its transactions would have to precede itself. */
export function proofOf(orders: readonly Before[]): Anomaly {
  const ended = orders.findIndex(({ reason }) => reason === 'ended before');
  if (ended >= 0) return lostAppend([...orders.slice(ended + 1), ...orders.slice(0, ended)]);
  const transactions = transactionsOf(orders);
  const each = transactions.length === 2 ? 'the other' : 'the others';
  const why = reasons(orders, transactions);
  return {
    name: nameOf(orders),
    transactions,
    why: [...why, `So each would have to come before ${each}.`],
  };
}

/** @param dependencies a path from the final read that missed an append to a transaction that had ended before it */
function lostAppend(orders: readonly Before[]): Anomaly {
  const transactions = transactionsOf(orders);
  const [{ append } = {}, ...others] = orders;
  const why = `T2 appended ${append?.value} to ${append?.key}, but the value is missing from T1's final read.`;
  return { name: 'lost append', transactions, why: [...reasons(others, transactions), why] };
}

/** The anomaly that a path proves if its last transaction had ended before its first began. */
export function lateProof(orders: readonly Before[]): Anomaly {
  const transactions = transactionsOf(orders);
  const last = `T${transactions.length}`;
  return {
    name: orders.some(isUnseen) ? 'stale read' : 'effect before its cause',
    transactions,
    why: [
      ...reasons(orders, transactions),
      `So T1 would have to come before ${last}, which ended before T1 began.`,
    ],
  };
}

const transactionsOf = (orders: readonly Before[]): readonly number[] => [
  ...new Set(orders.flatMap(({ from, to }) => [from, to])),
];

const isUnseen = ({ reason }: Before): boolean => reason === 'did not see';
const isAppend = ({ reason }: Before): boolean => reason === 'appended before';
const isEitherWay = ({ reason }: Before): boolean => reason === 'either way';

function nameOf(orders: readonly Before[]): Anomaly['name'] {
  if (orders.every(isAppend)) return 'mixed writes';
  if (orders.some(isEitherWay)) return 'read skew';
  const unseen = orders.filter(isUnseen).length;
  if (unseen === 0 && !orders.some(({ reason }) => reason === 'appended without'))
    return 'circular reads';
  const isOneList = new Set(orders.map(({ append }) => append?.key)).size === 1;
  if (isOneList && orders.length === 2 && orders.every((one) => isUnseen(one) || isAppend(one)))
    return 'lost update';
  if (unseen < 2) return 'read skew';
  const isSkew = orders.some((one, at) => isUnseen(one) && isUnseen(orders.at(at - 1)!));
  return isSkew ? 'write skew' : 'long fork';
}

const reasons = (orders: readonly Before[], transactions: readonly number[]): readonly string[] =>
  orders.map((order) => {
    const [first, second] = [order.from, order.to].map((at) => `T${transactions.indexOf(at) + 1}`);
    return reasonOf(order, `${first}`, `${second}`);
  });

function reasonOf({ reason, append }: Before, first: string, second: string): string {
  const { value, key, reader } = append ?? {};
  if (reason === 'read by') return `${second} read ${first}'s append of ${value} to ${key}.`;
  if (reason === 'did not see')
    return `${first} did not see ${second}'s append of ${value} to ${key}.`;
  if (reason === 'appended without')
    return `${first} appended to a version of ${key} that lacks ${second}'s append of ${value}.`;
  if (reason === 'either way')
    return `${first} and ${second} both appended to ${key}, so one must have ended before the other began.`;
  return reader !== undefined
    ? `${second} appended ${value} to ${key} after an append by ${first}.`
    : `${first} appended to ${key} before ${second}'s append of ${value}, which was never read.`;
}
