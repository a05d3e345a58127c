/**
 * The isolation levels that transaction histories are checked against, and the anomalies that each forbids, with their names in Adya's and
 * Elle's classification.
 */

/** Isolation levels, each stricter than the one before. `docs/transactions.md` says what they promise. */
export const LEVELS = [
  'read committed',
  'snapshot isolation',
  'serializable',
  'strictly serializable',
] as const;

/** An isolation level. Databases name them differently: REPEATABLE READ in PostgreSQL is `snapshot isolation`. */
export type Level = (typeof LEVELS)[number];

interface Kind {
  /** Its name in the literature. */
  readonly alias?: string;
  /** The weakest level that forbids it. */
  readonly forbiddenBy: Level;
  /** The level that allows it, or its usual cause. */
  readonly hint: string;
}

const kind = (forbiddenBy: Level, hint: string, alias?: string): Kind => ({
  forbiddenBy,
  hint,
  ...(alias !== undefined && { alias }),
});

const never = (
  alias?: string,
  hint = 'Does your code run part of a transaction twice, or on another connection?',
): Kind => kind('read committed', `No isolation level allows this. ${hint}`, alias);
const uncommitted = (alias: string): Kind =>
  kind(
    'read committed',
    'Only READ UNCOMMITTED allows this. Does your code run a statement on another connection?',
    alias,
  );
const committed = (alias?: string): Kind =>
  kind(
    'snapshot isolation',
    'READ COMMITTED allows this, but snapshot isolation (REPEATABLE READ in PostgreSQL) does not.',
    alias,
  );

export const ANOMALIES = {
  'unknown value': never(),
  'repeated append': never('duplicate elements'),
  'forgotten append': never('internal'),
  'early append': never('internal'),
  'two orders': never(
    'incompatible order',
    'Does your code read a list and write it back, or run part of a transaction on another connection?',
  ),
  'mixed writes': never('G0'),
  'half a transaction': uncommitted('G1b'),
  'dirty read': kind(
    'read committed',
    'Only READ UNCOMMITTED allows this. Did your code report an error for a transaction that committed?',
    'G1a',
  ),
  'circular reads': uncommitted('G1c'),
  'lost append': never(
    undefined,
    'Does your code read a list and write it back? If not, a commit was lost, or it failed without an error.',
  ),
  'lost update': committed(),
  'read skew': committed('G-single'),
  'long fork': committed('G-nonadjacent'),
  'write skew': kind(
    'serializable',
    'Snapshot isolation (REPEATABLE READ in PostgreSQL) allows this, but SERIALIZABLE does not.',
    'G2-item',
  ),
  'stale read': kind(
    'strictly serializable',
    'SERIALIZABLE allows this if a transaction may read stale data, for example from a replica.',
  ),
  'effect before its cause': kind(
    'strictly serializable',
    'Do all clients record their times with the same clock?',
  ),
} satisfies Readonly<Record<string, Kind>>;

/** An anomaly, and the few transactions that prove it. */
export interface Anomaly {
  readonly name: keyof typeof ANOMALIES;
  /** The transactions, as indices of the history. `why` calls them T1, T2 … in this order. */
  readonly transactions: readonly number[];
  readonly why: readonly string[];
}
