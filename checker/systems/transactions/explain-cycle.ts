/**
 * Classifies a cycle of dependencies between transactions as an anomaly, such as write skew, and explains each dependency in a sentence.
 */

import type { Anomaly } from './levels.ts';
import type { Dependency } from './version-order.ts';

/** The anomaly that a cycle proves: each of its transactions would have to precede itself. */
export function explainCycle(path: readonly Dependency[]): Anomaly {
  const finalIndex = path.findIndex(({ reason }) => reason === 'real-time');
  if (finalIndex >= 0)
    return explainLostAppend([...path.slice(finalIndex + 1), ...path.slice(0, finalIndex)]);
  const transactions = transactionsOf(path);
  const rest = transactions.length === 2 ? 'the other' : 'the others';
  const explanation = describePath(path, transactions);
  return {
    name: classifyCycle(path),
    transactions,
    explanation: [...explanation, `So each would have to come before ${rest}.`],
  };
}

/** @param path a path from the final read that missed an append to a transaction that had ended before it */
function explainLostAppend(path: readonly Dependency[]): Anomaly {
  const transactions = transactionsOf(path);
  const [{ append } = {}, ...others] = path;
  const explanation = `T2 appended ${append?.value} to ${append?.key}, but the value is missing from T1's final read.`;
  return {
    name: 'lost append',
    transactions,
    explanation: [...describePath(others, transactions), explanation],
  };
}

/** The anomaly that a path proves if its last transaction had ended before its first began. */
export function explainRealTimeViolation(path: readonly Dependency[]): Anomaly {
  const transactions = transactionsOf(path);
  const last = `T${transactions.length}`;
  return {
    name: classifyRealTimeViolation(path),
    transactions,
    explanation: [
      ...describePath(path, transactions),
      `So T1 would have to come before ${last}, which ended before T1 began.`,
    ],
  };
}

/** A read is stale only if its own transaction began too late to miss the append. */
function classifyRealTimeViolation(path: readonly Dependency[]): Anomaly['name'] {
  const lastMiss = path.findLastIndex(isAntiDependency);
  if (lastMiss < 0) return 'effect before its cause';
  return lastMiss === 0 ? 'stale read' : 'causal reverse';
}

const transactionsOf = (path: readonly Dependency[]): readonly number[] => [
  ...new Set(path.flatMap(({ from, to }) => [from, to])),
];

const isAntiDependency = ({ reason }: Dependency): boolean => reason === 'read-write';
const isWriteDependency = ({ reason }: Dependency): boolean => reason === 'write-write';
const isUnorderedWrite = ({ reason }: Dependency): boolean => reason === 'unordered writes';

function classifyCycle(path: readonly Dependency[]): Anomaly['name'] {
  if (path.every(isWriteDependency)) return 'mixed writes';
  if (path.some(isUnorderedWrite)) return 'read skew';
  const antiDependencies = path.filter(isAntiDependency).length;
  if (antiDependencies === 0 && !path.some(({ reason }) => reason === 'inferred write-write'))
    return 'circular reads';
  const isOneList = new Set(path.map(({ append }) => append?.key)).size === 1;
  if (
    isOneList &&
    path.length === 2 &&
    path.every((edge) => isAntiDependency(edge) || isWriteDependency(edge))
  )
    return 'lost update';
  if (antiDependencies < 2) return 'read skew';
  const isSkew = path.some(
    (edge, index) => isAntiDependency(edge) && isAntiDependency(path.at(index - 1)!),
  );
  return isSkew ? 'write skew' : 'long fork';
}

const describePath = (
  path: readonly Dependency[],
  transactions: readonly number[],
): readonly string[] =>
  path.map((edge) => {
    const [first, second] = [edge.from, edge.to].map(
      (index) => `T${transactions.indexOf(index) + 1}`,
    );
    return describeEdge(edge, `${first}`, `${second}`);
  });

function describeEdge({ reason, append }: Dependency, first: string, second: string): string {
  const { value, key, reader } = append ?? {};
  if (reason === 'write-read') return `${second} read ${first}'s append of ${value} to ${key}.`;
  if (reason === 'read-write')
    return `${first} did not see ${second}'s append of ${value} to ${key}.`;
  if (reason === 'inferred write-write')
    return `${first} appended to a version of ${key} that lacks ${second}'s append of ${value}.`;
  if (reason === 'unordered writes')
    return `${first} and ${second} both appended to ${key}, so one must have ended before the other began.`;
  return reader !== undefined
    ? `${second} appended ${value} to ${key} after an append by ${first}.`
    : `${first} appended to ${key} before ${second}'s append of ${value}, which was never read.`;
}
