/**
 * The core of the isolation check: looks for anomalies in a list-append history, from those that every level forbids to those that only the
 * strictest does.
 */

import { cycleIn } from './cycles.ts';
import { ANOMALIES, type Anomaly, LEVELS, type Level } from './levels.ts';
import { listsIn } from './lists.ts';
import { orderGraph } from './order-graph.ts';
import { appendAfterOther, extended, orderedLists, readBehindOwn } from './orders.ts';
import { proofOf } from './proof.ts';
import { snapshotConflict } from './snapshots.ts';
import { againstTime } from './stale-reads.ts';
import type { RecordedTransaction } from './transaction.ts';
import { wrongAnswer } from './wrong-answers.ts';

export interface Verdict {
  /** The strongest level that the history certainly satisfies; undefined if there is none. */
  readonly strongest: Level | undefined;
  /** An anomaly that a stronger level forbids, usually the next one; undefined if the history satisfies all levels. */
  readonly anomaly: Anomaly | undefined;
}

const upTo = (anomaly: Anomaly): Verdict => ({
  strongest: LEVELS[LEVELS.indexOf(ANOMALIES[anomaly.name].forbiddenBy) - 1],
  anomaly,
});

/** Finds the strongest level that a history satisfies, and an anomaly that the next one forbids. */
export function strongestLevel(history: readonly RecordedTransaction[]): Verdict {
  const lists = listsIn(history);
  const wrong = wrongAnswer(history, lists);
  if (wrong !== undefined) return upTo(wrong);
  const read = orderedLists(history, lists);
  const circle = readBehindOwn(read) ?? cycleIn(orderGraph(history, read, 'all levels'));
  if (circle !== undefined) return upTo(proofOf(circle));
  const update = appendAfterOther(read);
  if (update !== undefined) return upTo(proofOf(update));
  const ordered = extended(read);
  const skew = snapshotConflict(history, ordered);
  if (skew !== undefined && skew !== 'undecided') return upTo(skew);
  const serial = orderGraph(history, ordered, 'serial');
  const cycle = cycleIn(serial);
  if (cycle !== undefined) {
    const verdict = upTo(proofOf(cycle));
    return skew === undefined ? verdict : { ...verdict, strongest: 'read committed' };
  }
  const late = againstTime(history, serial);
  return late ? upTo(late) : { strongest: LEVELS.at(-1), anomaly: undefined };
}
