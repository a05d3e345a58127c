import { is, Map, OrderedMap } from 'immutable';
import {
  atMostOverall,
  because,
  invariant,
  type ProcessId,
  reachable,
  reachableStep,
  type Spec,
  spec,
  stepInvariant,
} from '../checker/index.ts';
import {
  type Database,
  idle,
  type Row,
  serializableSnapshotIsolation,
  type Transaction,
} from '../models/serializable-snapshot-isolation.ts';

type Transactions = Database['transactions'];

/** The writer of the last version of each row. */
type Writers = Map<Row, ProcessId>;

const overwrite = (writers: Writers, { writes }: Transaction, id: ProcessId): Writers =>
  writers.merge(writes.toMap().map(() => id));

/** Whether some serial order of the transactions has the same reads, and the same last versions. */
const isSerializable = (all: Transactions, last: Writers, writers: Writers = Map()): boolean =>
  all.isEmpty()
    ? is(writers, last)
    : all.some(
        (one, id) =>
          one.reads.every((writer, row) => writer === writers.get(row, 'initial')) &&
          isSerializable(all.remove(id), last, overwrite(writers, one, id)),
      );

/** The committed transactions, in order. */
const committedOf = ({ transactions, committed }: Database): Transactions =>
  OrderedMap(committed.map((id) => [id, transactions.get(id, idle)]));

export const serializableSnapshotIsolationSpec: Spec = spec(serializableSnapshotIsolation, {
  about: 'snapshot transactions with conflict detection are serializable (Cahill, Röhm, Fekete)',
  section: '7. Transaction isolation',
  normalRun: 'one transaction reads what the other writes, and both commit',
  properties: [
    invariant('committed transactions are serializable', (database) => {
      const all = committedOf(database);
      return (
        isSerializable(all, all.reduce(overwrite, Map())) ||
        because('every serial order gives another result for a read or a row')
      );
    }),
    stepInvariant(
      'a transaction that runs alone is not aborted',
      ({ transactions, committed }, after) =>
        transactions.count(({ at }) => at === 'running') > 1 ||
        transactions.every(
          ({ at, snapshot }, id) =>
            at !== 'running' ||
            committed.size > snapshot.size ||
            after.transactions.get(id)?.at !== 'aborted',
        ),
    ),
    invariant(
      'each conflict is between a reader and a writer of the same row',
      ({ transactions, conflicts }) =>
        conflicts.every(({ reader, writer }) => {
          const { reads } = transactions.get(reader, idle);
          return transactions.get(writer, idle).writes.some((row) => reads.has(row));
        }),
    ),

    reachable(
      'one transaction reads what the other writes, and both commit',
      ({ transactions, conflicts }) =>
        !conflicts.isEmpty() &&
        transactions.every(({ at, writes }) => at === 'committed' && !writes.isEmpty()),
    ),
    reachableStep(
      'two transactions each read what the other writes, and one is aborted',
      (before, { transactions }) =>
        before.conflicts.size === 2 && transactions.some(({ at }) => at === 'aborted'),
    ),
  ],
  labels: { 'committed transactions are serializable': 'Serializability' },
  bounds: {
    operations: atMostOverall(5, ({ transactions }) =>
      transactions.reduce((sum, { reads, writes }) => sum + reads.size + writes.size, 0),
    ),
  },
  scopes: {
    'two transactions': { operations: 8 },
    'three transactions': { transactions: 3 },
  },
  spare: {
    'isPivot in write':
      'the writer commits after the pivot, but in a cycle it commits first (Ports and Grittner)',
  },
  variants: {
    'snapshot-isolation': {
      set: { isPivot: false },
      violates: 'committed transactions are serializable',
    },
    'readers-look-for-nobody': {
      set: { hasWritten: false },
      violates: 'committed transactions are serializable',
    },
    'writers-look-for-nobody': {
      set: { hasRead: false },
      violates: 'committed transactions are serializable',
    },
    'forgets-readers-at-their-commit': {
      set: { hasRead: ({ at, reads }, row) => at === 'running' && reads.has(row) },
      violates: 'committed transactions are serializable',
    },
    // Fekete, O'Neil and O'Neil, "A Read-Only Transaction Anomaly Under Snapshot Isolation" (2004).
    'forgets-who-only-reads': {
      set: {
        hasRead: ({ at, reads, writes }, row) =>
          reads.has(row) && (at === 'running' || !writes.isEmpty()),
      },
      violates: 'committed transactions are serializable',
    },
    'last-committer-wins': {
      set: { isTaken: false },
      violates: 'committed transactions are serializable',
    },
    'reads-what-committed-last': {
      set: { isVisible: true },
      violates: 'committed transactions are serializable',
    },
  },
});
