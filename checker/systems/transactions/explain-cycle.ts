/**
 * Classifies a cycle of dependencies between transactions as an anomaly, such as write skew, and explains each dependency in a sentence.
 */

import type { Anomaly } from './levels.ts';
import type { Dependency } from './version-order.ts';

/** The anomaly that a cycle proves: each of its transactions would have to precede itself. */
export function explainCycle(dependencies: readonly Dependency[]): Anomaly {
  const ended = dependencies.findIndex(({ reason }) => reason === 'ended before');
  if (ended >= 0)
    return explainLostAppend([...dependencies.slice(ended + 1), ...dependencies.slice(0, ended)]);
  const transactions = transactionsOf(dependencies);
  const each = transactions.length === 2 ? 'the other' : 'the others';
  const why = describeDependencies(dependencies, transactions);
  return {
    name: classifyCycle(dependencies),
    transactions,
    why: [...why, `So each would have to come before ${each}.`],
  };
}

/** @param dependencies a path from the final read that missed an append to a transaction that had ended before it */
function explainLostAppend(dependencies: readonly Dependency[]): Anomaly {
  const transactions = transactionsOf(dependencies);
  const [{ append } = {}, ...others] = dependencies;
  const why = `T2 appended ${append?.value} to ${append?.key}, but the value is missing from T1's final read.`;
  return {
    name: 'lost append',
    transactions,
    why: [...describeDependencies(others, transactions), why],
  };
}

/** The anomaly that a path proves if its last transaction had ended before its first began. */
export function explainRealTimeViolation(dependencies: readonly Dependency[]): Anomaly {
  const transactions = transactionsOf(dependencies);
  const last = `T${transactions.length}`;
  return {
    name: dependencies.some(isAntiDependency) ? 'stale read' : 'effect before its cause',
    transactions,
    why: [
      ...describeDependencies(dependencies, transactions),
      `So T1 would have to come before ${last}, which ended before T1 began.`,
    ],
  };
}

const transactionsOf = (dependencies: readonly Dependency[]): readonly number[] => [
  ...new Set(dependencies.flatMap(({ from, to }) => [from, to])),
];

const isAntiDependency = ({ reason }: Dependency): boolean => reason === 'did not see';
const isWriteDependency = ({ reason }: Dependency): boolean => reason === 'appended before';
const isUnorderedWrite = ({ reason }: Dependency): boolean => reason === 'either way';

function classifyCycle(dependencies: readonly Dependency[]): Anomaly['name'] {
  if (dependencies.every(isWriteDependency)) return 'mixed writes';
  if (dependencies.some(isUnorderedWrite)) return 'read skew';
  const antiDependencies = dependencies.filter(isAntiDependency).length;
  if (antiDependencies === 0 && !dependencies.some(({ reason }) => reason === 'appended without'))
    return 'circular reads';
  const isOneList = new Set(dependencies.map(({ append }) => append?.key)).size === 1;
  if (
    isOneList &&
    dependencies.length === 2 &&
    dependencies.every(
      (dependency) => isAntiDependency(dependency) || isWriteDependency(dependency),
    )
  )
    return 'lost update';
  if (antiDependencies < 2) return 'read skew';
  const isSkew = dependencies.some(
    (dependency, index) =>
      isAntiDependency(dependency) && isAntiDependency(dependencies.at(index - 1)!),
  );
  return isSkew ? 'write skew' : 'long fork';
}

const describeDependencies = (
  dependencies: readonly Dependency[],
  transactions: readonly number[],
): readonly string[] =>
  dependencies.map((dependency) => {
    const [first, second] = [dependency.from, dependency.to].map(
      (index) => `T${transactions.indexOf(index) + 1}`,
    );
    return describeDependency(dependency, `${first}`, `${second}`);
  });

function describeDependency({ reason, append }: Dependency, first: string, second: string): string {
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
