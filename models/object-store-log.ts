/**
 * A log on an object store such as S3, in the manner of SlateDB's write-ahead log. The processes share nothing but the
 * store, and coordinate through its conditional writes.
 *
 * Each entry of the log is an object in a numbered slot. A manifest holds the current epoch, and a snapshot of the slots
 * before `start`. A new writer claims the next epoch, replays the log, and puts an empty entry, its fence, into the first
 * free slot, where the previous writer would append. A garbage collector deletes the slots that the snapshot covers.
 *
 * The store is linearizable, so each call is one step. A write that times out stays pending: it may take effect at any
 * later time, or never, while its writer retries it. So may a write whose writer crashes. A conditional write fails with
 * 412 if its condition is false, and may fail with 409 if it overlaps a pending write of the same object.
 * See `docs/how-to/designs-around-a-shared-store.md`.
 *
 * Left out: failed reads, which change nothing, and readers, who see what a new writer replays. Simplified: the snapshot
 * is part of the manifest, and the collector reads and deletes in one step. `start` never falls, so a stale read would
 * only delete less, and the only fence that a late deletion could hit is that of a writer who is about to stop.
 */
import { List, Map, Set } from 'immutable';
import {
  behaviour,
  forEach,
  integer,
  type ProcessId,
  processes,
  rulebook,
  system,
  value,
} from '../checker/index.ts';

interface Manifest {
  readonly epoch: number;
  readonly start: number;
  readonly snapshot: List<number>;
}

/** Records are numbered from 1. An entry without one is a fence. */
interface Entry {
  readonly epoch: number;
  readonly record: number | null;
}

/** The two conditional writes: `If-None-Match` for a slot, and `If-Match` for the manifest. */
type Write = (Entry & { readonly slot: number }) | (Manifest & { readonly ifMatch: string });

interface Writer extends Entry {
  readonly at: 'closed' | 'claiming' | 'putting' | 'reading' | 'confirming' | 'open' | 'fenced';
  /** The ETag of the manifest that it has last seen. */
  readonly etag: string;
  /** The next slot, and the records before it. */
  readonly slot: number;
  readonly records: List<number>;
}

export interface State {
  readonly manifest: Manifest;
  readonly log: Map<number, Entry>;
  readonly pending: Set<Write>;
  readonly writers: Map<ProcessId, Writer>;
  readonly submitted: number;
  readonly acknowledged: Set<number>;
  readonly timeouts: number;
  readonly crashes: number;
}

const rules = rulebook({
  /** The store creates an object only in a free slot. */
  mayCreate: (isFree: boolean) => isFree,

  /** The store replaces the manifest only if the writer has seen its current version. */
  mayReplace: (seen: string, current: string) => seen === current,

  /** A 409 says nothing about the condition, so the writer sends the same write again. */
  retries409: (): boolean => true,

  /** A retry can get a 412 because of its own first attempt. The epoch in the slot shows whether it did. */
  isOwn: (found: number, epoch: number) => found === epoch,

  /** A writer passes only the entries of earlier writers. */
  mayPass: (found: number, epoch: number) => found < epoch,

  /** A late fence can succeed in a slot that the collector has freed, so the writer then checks its epoch again. */
  confirmsFence: (): boolean => true,

  /** A writer adopts the ETag of the manifest only while the epoch is still its own. */
  isCurrent: (epoch: number, current: number) => epoch === current,

  /** The collector deletes only what the snapshot covers. */
  isCovered: (slot: number, start: number) => slot < start,

  /** The collector keeps fences, because an old writer may wake up at any time. */
  mustKeep: (isFence: boolean) => isFence,
});

const CLOSED: Writer = { at: 'closed', epoch: 0, record: null, etag: '', slot: 0, records: List() };

/** An ETag identifies the content of the manifest, which these two fields determine. */
const etagOf = (epoch: number, start: number) => `${epoch}/${start}`;

/** The changes to the store, or false if the condition of the write fails. */
function apply(state: State, write: Write): Partial<State> | false {
  if ('ifMatch' in write) {
    const { ifMatch, epoch, start, snapshot } = write;
    const current = etagOf(state.manifest.epoch, state.manifest.start);
    return rules.mayReplace(ifMatch, current) && { manifest: { epoch, start, snapshot } };
  }
  const { slot, epoch, record } = write;
  return rules.mayCreate(!state.log.has(slot)) && { log: state.log.set(slot, { epoch, record }) };
}

/** What a step changes, including the writer that takes it. */
type Outcome = Partial<State> & { readonly writer: Writer };

/** The write that a writer can send next. A claim and a checkpoint both put its view of the log into the manifest. */
const writeOf = ({ at, etag, epoch, slot, record, records }: Writer): Write =>
  value(
    at === 'putting'
      ? { slot, epoch, record }
      : { ifMatch: etag, epoch, start: slot, snapshot: records },
  );

/** The object that a write is for. */
const keyOf = (write: Write) => ('slot' in write ? write.slot : 'manifest');

/** The places from which a writer sends a write. */
const WRITING = ['claiming', 'putting', 'open'] as const;

/** What a writer does after a 412: it finds out who has written. */
const after412 = (writer: Writer): Outcome => ({
  writer:
    writer.at === 'claiming'
      ? CLOSED
      : { ...writer, at: writer.at === 'putting' ? 'reading' : 'confirming' },
});

const pass = (writer: Writer, { record }: Entry): Writer => ({
  ...writer,
  slot: writer.slot + 1,
  records: record === null ? writer.records : writer.records.push(record),
});

/** The writer knows that its entry is in the log. */
function stored(state: State, writer: Writer): Outcome {
  const next = { ...pass(writer, writer), record: null };
  return writer.record === null
    ? { writer: { ...next, at: rules.confirmsFence() ? 'confirming' : 'open' } }
    : { writer: { ...next, at: 'open' }, acknowledged: state.acknowledged.add(writer.record) };
}

const fenced = ({ epoch }: Writer): Outcome => ({ writer: { ...CLOSED, at: 'fenced', epoch } });

/** A writer's steps. Each makes one call to the store. */
const calls = {
  readManifest({ manifest: { epoch, start, snapshot } }: State): Outcome {
    return {
      writer: {
        ...CLOSED,
        at: 'claiming',
        etag: etagOf(epoch, start),
        epoch: epoch + 1,
        slot: start,
        records: snapshot,
      },
    };
  },
  claimEpoch(state: State, writer: Writer): Outcome {
    const written = apply(state, writeOf(writer));
    if (!written) return after412(writer);
    return {
      ...written,
      writer: { ...writer, at: 'putting', etag: etagOf(writer.epoch, writer.slot) },
    };
  },
  putEntry(state: State, writer: Writer): Outcome {
    const written = apply(state, writeOf(writer));
    return written ? { ...written, ...stored(state, writer) } : after412(writer);
  },
  readSlot(state: State, writer: Writer): Outcome {
    const entry = state.log.get(writer.slot);
    // Only the checkpoint of a later writer can have let the collector free the slot.
    if (entry === undefined) return fenced(writer);
    if (rules.isOwn(entry.epoch, writer.epoch)) return stored(state, writer);
    if (!rules.mayPass(entry.epoch, writer.epoch)) return fenced(writer);
    return { writer: { ...pass(writer, entry), at: 'putting' } };
  },
  confirmEpoch({ manifest: { epoch, start } }: State, writer: Writer): Outcome {
    return rules.isCurrent(writer.epoch, epoch)
      ? { writer: { ...writer, at: 'open', etag: etagOf(epoch, start) } }
      : fenced(writer);
  },
  checkpoint(state: State, writer: Writer): Outcome {
    const written = apply(state, writeOf(writer));
    if (!written) return after412(writer);
    return { ...written, writer: { ...writer, etag: etagOf(writer.epoch, writer.slot) } };
  },
};

/** Defines actions that each of these writers can take from certain places. */
const actionsOf =
  (ids: readonly ProcessId[]) =>
  (places: readonly Writer['at'][], act: (state: State, writer: Writer) => Outcome | false) =>
    forEach<State, ProcessId>(ids, (state, id) => {
      const before = state.writers.get(id, CLOSED);
      const outcome = places.includes(before.at) && act(state, before);
      if (!outcome) return false;
      const { writer, ...changes } = outcome;
      return { ...changes, writers: state.writers.set(id, writer) };
    });

const initialState = (ids: readonly ProcessId[]): State => ({
  manifest: { epoch: 0, start: 0, snapshot: List() },
  log: Map(),
  pending: Set(),
  writers: Map(ids.map((id) => [id, CLOSED])),
  submitted: 0,
  acknowledged: Set(),
  timeouts: 0,
  crashes: 0,
});

export const objectStoreLog = system({
  name: 'object-store-log',
  parameters: {
    writers: integer(2, { from: 1, to: 4 }),
    records: integer(2, { from: 1, to: 5 }),
    timeouts: integer(0, { from: 0, to: 3 }),
    crashes: integer(0, { from: 0, to: 3 }),
  },
  rules,
  define: (limits) => {
    const ids = processes('writer', limits.writers);
    const when = actionsOf(ids);
    return behaviour<State>(
      initialState(ids),
      {
        readManifest: when(['closed'], calls.readManifest),
        claimEpoch: when(['claiming'], calls.claimEpoch),
        putEntry: when(['putting'], calls.putEntry),
        readSlot: when(['reading'], calls.readSlot),
        confirmEpoch: when(['confirming'], calls.confirmEpoch),
        checkpoint: when(['open'], calls.checkpoint),
        submit: when(
          ['open'],
          ({ submitted }, writer) =>
            submitted < limits.records && {
              submitted: submitted + 1,
              writer: { ...writer, at: 'putting', record: submitted + 1 },
            },
        ),

        collect: forEach(
          ({ log }) => log.keys(),
          ({ log, manifest }, slot) =>
            rules.isCovered(slot, manifest.start) &&
            !rules.mustKeep(log.get(slot)?.record === null) && { log: log.delete(slot) },
        ),

        timeOut: when(
          WRITING,
          ({ pending, timeouts }, writer) =>
            timeouts < limits.timeouts && {
              writer,
              pending: pending.add(writeOf(writer)),
              timeouts: timeouts + 1,
            },
        ),
        get409: when(
          WRITING,
          ({ pending }, writer) =>
            pending.some((write) => keyOf(write) === keyOf(writeOf(writer))) &&
            (rules.retries409() ? { writer } : after412(writer)),
        ),
        arriveLate: forEach(
          ({ pending }) => pending,
          (state, write) => ({ ...apply(state, write), pending: state.pending.delete(write) }),
        ),
        crash: when(
          ['putting', 'reading', 'confirming', 'open', 'fenced'],
          ({ crashes }) => crashes < limits.crashes && { writer: CLOSED, crashes: crashes + 1 },
        ),
        crashWhileWriting: when(
          WRITING,
          ({ pending, crashes }, writer) =>
            crashes < limits.crashes && {
              writer: CLOSED,
              pending: pending.add(writeOf(writer)),
              crashes: crashes + 1,
            },
        ),
      },
      { symmetric: [ids] },
    );
  },
});
