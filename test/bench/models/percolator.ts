/**
 * Percolator's transactions in plain objects and arrays, after PingCAP's specification
 * (`Percolator/Percolator.tla` in pingcap/tla-plus at 8ae629d, Apache License 2.0).
 * With 3 clients and 2 keys, it has 364,652 states.
 * It stands for a user's first port, so do not tune it.
 */

import { behaviour, forEach, integer, invariant, spec, system } from '../../../checker/index.ts';

const phases = ['init', 'working', 'prewriting', 'committing', 'committed', 'aborted'] as const;
type Client = {
  phase: (typeof phases)[number];
  startTs: number;
  commitTs: number;
  primary: number;
  secondary: number[];
  pending: number[];
};
type Lock = { ts: number; primary: number };
type Write = { ts: number; startTs: number };
type Row = {
  data: number[];
  locks: Lock[];
  writes: Write[];
  lastReadTs: number;
  isolated: boolean;
};
type State = { clock: number; clients: Client[]; rows: Row[] };

const range = (length: number) => Array.from({ length }, (_, i) => i);
const patch = <T>(items: T[], index: number, change: Partial<T>) =>
  items.map((item, i) => (i === index ? { ...item, ...change } : item));
const lockedUpTo = (row: Row, ts: number) => row.locks.some((lock) => lock.ts <= ts);
const lockedAt = (row: Row, ts: number) => row.locks.some((lock) => lock.ts === ts);

function rollBack(rows: Row[], key: number, ts: number) {
  const { data, locks } = rows[key]!;
  return patch(rows, key, {
    data: data.filter((version) => version !== ts),
    locks: locks.filter((lock) => lock.ts !== ts),
  });
}

function commitRow(rows: Row[], key: number, write: Write) {
  const row = rows[key]!;
  return patch(rows, key, {
    locks: row.locks.filter((lock) => lock.ts !== write.startTs),
    writes: [...row.writes, write],
    isolated: row.isolated && row.lastReadTs < write.ts,
  });
}

function resolve(rows: Row[], key: number, lock: Lock) {
  if (lock.primary === key) return rollBack(rows, key, lock.ts);
  const write = rows[lock.primary]!.writes.find(({ startTs }) => startTs === lock.ts);
  if (write) return commitRow(rows, key, write);
  return rollBack(rows, lockedAt(rows[lock.primary]!, lock.ts) ? lock.primary : key, lock.ts);
}

function cleanUp({ clients, rows }: State, c: number): Partial<State> | Partial<State>[] | false {
  const { phase, startTs, primary, secondary } = clients[c]!;
  if (phase !== 'working') return false;
  return [primary, ...secondary].flatMap((k) =>
    rows[k]!.locks.filter(({ ts }) => ts <= startTs).map((lock) => ({
      rows: resolve(rows, k, lock),
    })),
  );
}

function read({ clients, rows }: State, c: number): Partial<State> | Partial<State>[] | false {
  const { phase, startTs, primary, secondary } = clients[c]!;
  if (phase !== 'working') return false;
  return [primary, ...secondary]
    .filter((k) => !lockedUpTo(rows[k]!, startTs) && rows[k]!.lastReadTs < startTs)
    .map((k) => ({ rows: patch(rows, k, { lastReadTs: startTs }) }));
}

function prewrite(
  { clock, clients, rows }: State,
  c: number,
): Partial<State> | Partial<State>[] | false {
  const { phase, startTs, primary, pending } = clients[c]!;
  if (phase !== 'prewriting') return false;
  if (pending.length === 0)
    return {
      clock: clock + 1,
      clients: patch(clients, c, { phase: 'committing', commitTs: clock + 1 }),
    };
  return (pending.includes(primary) ? [primary] : pending)
    .filter((k) => rows[k]!.locks.length === 0 && rows[k]!.writes.every(({ ts }) => ts < startTs))
    .map((k) => ({
      clients: patch(clients, c, { pending: pending.filter((other) => other !== k) }),
      rows: patch(rows, k, {
        locks: [{ ts: startTs, primary }],
        data: [...rows[k]!.data, startTs].sort((a, b) => a - b),
      }),
    }));
}

const percolator = system({
  name: 'percolator',
  parameters: {
    clientCount: integer(3, { from: 1, to: 5 }),
    keyCount: integer(2, { from: 1, to: 6 }),
    primaries: integer(1, { from: 1, to: 6 }),
  },
  define: ({ clientCount, keyCount, primaries }) => {
    const ids = range(clientCount);
    const keys = range(keyCount);
    return behaviour<State>(
      {
        clock: 0,
        clients: ids.map((c) => ({
          phase: 'init',
          startTs: 0,
          commitTs: 0,
          primary: c % primaries,
          secondary: keys.filter((k) => k !== c % primaries),
          pending: keys,
        })),
        rows: keys.map(() => ({ data: [], locks: [], writes: [], lastReadTs: 0, isolated: true })),
      },
      {
        start: forEach(
          ids,
          ({ clock, clients }, c) =>
            clients[c]!.phase === 'init' && {
              clock: clock + 1,
              clients: patch(clients, c, { phase: 'working', startTs: clock + 1 }),
            },
        ),
        finishReading: forEach(
          ids,
          ({ clients }, c) =>
            clients[c]!.phase === 'working' && {
              clients: patch(clients, c, { phase: 'prewriting' }),
            },
        ),
        cleanUp: forEach(ids, cleanUp),
        read: forEach(ids, read),
        prewrite: forEach(ids, prewrite),
        commit: forEach(ids, ({ clients, rows }, c) => {
          const { phase, startTs, commitTs, primary } = clients[c]!;
          if (phase !== 'committing' || !lockedAt(rows[primary]!, startTs)) return false;
          return {
            clients: patch(clients, c, { phase: 'committed' }),
            rows: commitRow(rows, primary, { ts: commitTs, startTs }),
          };
        }),
        abort: forEach(
          ids,
          ({ clients }, c) =>
            clients[c]!.phase !== 'committed' && {
              clients: patch(clients, c, { phase: 'aborted' }),
            },
        ),
      },
    );
  },
});

const isNat = (n: number) => Number.isInteger(n) && n >= 0;
const writesAt = (row: Row, ts: number) => row.writes.filter((write) => write.ts === ts);
function wrote(row: Row, { startTs, commitTs }: Client) {
  const writes = writesAt(row, commitTs);
  return writes.length > 0 && writes.every((write) => write.startTs === startTs);
}

const areCommitsComplete = ({ clients, rows }: State) =>
  clients
    .filter(({ phase }) => phase === 'committed')
    .every((c) => {
      const primary = rows[c.primary]!;
      if (lockedUpTo(primary, c.startTs) || !wrote(primary, c) || !primary.data.includes(c.startTs))
        return false;
      return c.secondary.every((k) => {
        const row = rows[k]!;
        if (!row.data.includes(c.startTs)) return false;
        if (!lockedAt(row, c.startTs)) return wrote(row, c) && !lockedUpTo(row, c.startTs - 1);
        return (
          writesAt(row, c.commitTs).length === 0 &&
          (row.writes.length === 0 || row.writes.at(-1)!.ts < c.startTs)
        );
      });
    });

export const percolatorSpec = spec(percolator, {
  about: 'transactions with a primary lock give snapshot isolation',
  properties: ({ keyCount }) => {
    const isKey = (k: number) => isNat(k) && k < keyCount;
    return [
      invariant(
        'types',
        ({ clock, clients, rows }) =>
          isNat(clock) &&
          clients.every(
            (c) =>
              phases.includes(c.phase) &&
              isNat(c.startTs) &&
              isNat(c.commitTs) &&
              isKey(c.primary) &&
              c.secondary.every(isKey) &&
              c.pending.every(isKey),
          ) &&
          rows.every(
            (r) =>
              r.data.every(isNat) &&
              r.locks.every((l) => isNat(l.ts) && isKey(l.primary)) &&
              r.writes.every((w) => isNat(w.ts) && isNat(w.startTs)) &&
              isNat(r.lastReadTs) &&
              typeof r.isolated === 'boolean',
          ),
      ),
      invariant('writes are ordered', ({ rows }) =>
        rows.every(({ writes }) =>
          writes.every((w, i) => w.startTs < w.ts && (i === 0 || writes[i - 1]!.ts < w.startTs)),
        ),
      ),
      invariant(
        'locks are consistent',
        ({ clients, rows }) =>
          rows.every(({ locks }) => locks.length <= 1) &&
          clients.every(
            (c) =>
              c.phase !== 'committing' ||
              !lockedAt(rows[c.primary]!, c.startTs) ||
              c.secondary.every((k) => lockedAt(rows[k]!, c.startTs)),
          ),
      ),
      invariant('a commit is complete', areCommitsComplete),
      invariant('an abort writes nothing', ({ clients, rows }) =>
        clients.every(
          (c) =>
            c.phase !== 'aborted' ||
            c.commitTs === 0 ||
            writesAt(rows[c.primary]!, c.commitTs).length === 0,
        ),
      ),
      invariant('snapshot isolation', ({ rows }) => rows.every(({ isolated }) => isolated)),
    ];
  },
});
