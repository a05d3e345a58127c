/**
 * The isolation levels that transaction histories are checked against, and the anomalies that each forbids, with their names in Adya's and
 * Elle's classification.
 */

/** Isolation levels, each stricter than the one before. `docs/real-code/transaction-isolation-testing.md` says what they promise. */
export const LEVELS = [
  'read committed',
  'snapshot isolation',
  'serializable',
  'strictly serializable',
] as const;

/** An isolation level. Databases name them differently: REPEATABLE READ in PostgreSQL is `snapshot isolation`. */
export type Level = (typeof LEVELS)[number];

interface AnomalyKind {
  /** Its name in the literature. */
  readonly alias?: string;
  /** The weakest level that forbids it. */
  readonly forbiddenBy: Level;
  /** The level that allows it, or its usual cause. */
  readonly hint: string;
}

const anomalyKind = (forbiddenBy: Level, hint: string, alias?: string): AnomalyKind => ({
  forbiddenBy,
  hint,
  ...(alias !== undefined && { alias }),
});

const neverAllowed = (
  alias?: string,
  hint = 'Does your code run part of a transaction twice, or on another connection?',
): AnomalyKind => anomalyKind('read committed', `No isolation level allows this. ${hint}`, alias);
const allowedByReadUncommitted = (alias: string): AnomalyKind =>
  anomalyKind(
    'read committed',
    'Only READ UNCOMMITTED allows this. Does your code run a statement on another connection?',
    alias,
  );
const allowedByReadCommitted = (alias?: string): AnomalyKind =>
  anomalyKind(
    'snapshot isolation',
    'READ COMMITTED allows this, but snapshot isolation (REPEATABLE READ in PostgreSQL) does not.',
    alias,
  );

export const ANOMALIES = {
  'unknown value': neverAllowed(),
  'repeated append': neverAllowed('duplicate elements'),
  'forgotten append': neverAllowed('internal'),
  'early append': neverAllowed('internal'),
  'two orders': neverAllowed(
    'incompatible order',
    'Does your code read a list and write it back, or run part of a transaction on another connection?',
  ),
  'mixed writes': neverAllowed('G0'),
  'half a transaction': allowedByReadUncommitted('G1b'),
  'dirty read': anomalyKind(
    'read committed',
    'Only READ UNCOMMITTED allows this. Did your code report an error for a transaction that committed?',
    'G1a',
  ),
  'circular reads': allowedByReadUncommitted('G1c'),
  'lost append': neverAllowed(
    undefined,
    'Does your code read a list and write it back? If not, a commit was lost, or it failed without an error.',
  ),
  'lost update': allowedByReadCommitted(),
  'read skew': allowedByReadCommitted('G-single'),
  'long fork': allowedByReadCommitted('G-nonadjacent'),
  'write skew': anomalyKind(
    'serializable',
    'Snapshot isolation (REPEATABLE READ in PostgreSQL) allows this, but SERIALIZABLE does not.',
    'G2-item',
  ),
  'stale read': anomalyKind(
    'strictly serializable',
    'SERIALIZABLE allows this if a transaction may read stale data, for example from a replica.',
  ),
  'causal reverse': anomalyKind(
    'strictly serializable',
    'SERIALIZABLE allows this, because it may reverse the order of two commits. A concurrent reader can then see the later one without the earlier.',
  ),
  'effect before its cause': anomalyKind(
    'strictly serializable',
    'Do all clients record their times with the same clock?',
  ),
} satisfies Readonly<Record<string, AnomalyKind>>;

/** An anomaly, and the few transactions that prove it. */
export interface Anomaly {
  readonly name: keyof typeof ANOMALIES;
  /** The transactions, as indices of the history. The explanation calls them T1, T2 … in this order. */
  readonly transactions: readonly number[];
  readonly explanation: readonly string[];
}
