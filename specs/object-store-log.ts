import { type List, Range } from 'immutable';
import {
  because,
  cells,
  invariant,
  reachable,
  type Spec,
  spec,
  stepInvariant,
} from '../checker/index.ts';
import { objectStoreLog, type State } from '../models/object-store-log.ts';

/** What a new writer would replay: the snapshot, and the slots from `start` to the first free one. */
function recoverable({ manifest, log }: State): List<number> {
  let records = manifest.snapshot;
  for (let slot = manifest.start; log.has(slot); slot++) {
    const record = log.get(slot)?.record;
    if (record) records = records.push(record);
  }
  return records;
}

const isPrefix = (part: List<number>, whole: List<number>) => whole.take(part.size).equals(part);

/** Every slot that has been used, including those that the collector has freed. */
const slotsOf = ({ manifest, log }: State) =>
  Range(0, Math.max(manifest.start, (log.keySeq().max() ?? -1) + 1)).map((slot) => {
    const entry = log.get(slot);
    if (entry === undefined) return 'free';
    return entry.record === null ? `fence ${entry.epoch}` : `record ${entry.record}`;
  });

const writerRow =
  (name: string) =>
  ({ writers }: State) => {
    const writer = writers.find((_, id) => String(id) === name);
    if (writer === undefined || writer.at === 'closed') return {};
    const { at, epoch, slot } = writer;
    return { [at]: true, epoch, slot: at !== 'fenced' && slot };
  };

export const objectStoreLogSpec: Spec = spec(objectStoreLog, {
  about: 'a log on an object store, with conditional writes, fencing and garbage collection',
  section: '4. Locks and fencing',
  normalRun: 'a new writer takes over the log and fences the old one',
  properties: [
    invariant('acknowledged records are never lost', (state) => {
      const lost = state.acknowledged.subtract(recoverable(state));
      return lost.isEmpty() || because(`a new writer would not find record ${lost.min()}`);
    }),
    stepInvariant('the log only grows at its end', (before, after) =>
      isPrefix(recoverable(before), recoverable(after)),
    ),
    invariant('no record is in the log twice', (state) => {
      const records = recoverable(state);
      return records.toSet().size === records.size;
    }),
    invariant('the current writer knows the whole log', (state) =>
      state.writers.every(
        ({ at, epoch, records }) =>
          at !== 'open' || epoch < state.manifest.epoch || records.equals(recoverable(state)),
      ),
    ),
    invariant('an epoch has one writer', ({ writers }) =>
      writers
        .filter(({ at }) => at !== 'closed' && at !== 'claiming')
        .countBy(({ epoch }) => epoch)
        .every((count) => count === 1),
    ),
    invariant('only a later epoch fences a writer', ({ writers, manifest }) =>
      writers.every(({ at, epoch }) => at !== 'fenced' || epoch < manifest.epoch),
    ),

    reachable(
      'a new writer takes over the log and fences the old one',
      ({ writers, log }) =>
        log.some(({ epoch, record }) => epoch === 1 && record !== null) &&
        writers.some(({ at }) => at === 'fenced') &&
        writers.some(({ at, records }) => at === 'open' && !records.isEmpty()),
    ),
    reachable(
      'a record is left only in the snapshot',
      ({ acknowledged, log, timeouts }) =>
        timeouts === 0 &&
        acknowledged.some((record) => log.every((entry) => entry.record !== record)),
    ),
    reachable(
      'a claim takes effect after it timed out',
      ({ manifest, writers, crashes }) => manifest.epoch > writers.size + crashes,
    ),
    reachable('a retry conflicts with its own first attempt', ({ writers, log }) =>
      writers.some(({ at, slot, epoch }) => at === 'reading' && log.get(slot)?.epoch === epoch),
    ),
    reachable(
      "a dead writer's record is still in flight when its successor has opened the log",
      ({ pending, writers, timeouts }) =>
        timeouts === 0 &&
        pending.some((write) => 'record' in write && write.record !== null) &&
        writers.some(
          ({ at, epoch }) => at === 'open' && pending.every((write) => write.epoch < epoch),
        ),
    ),
    reachable(
      'a record survives although its writer crashed before the acknowledgement',
      ({ log, writers, acknowledged }) =>
        log.some(
          ({ epoch, record }) =>
            record !== null &&
            !acknowledged.has(record) &&
            writers.every((writer) => writer.epoch !== epoch),
        ),
    ),
  ],
  storyboard: {
    milestones: {
      'epoch 2 is claimed': ({ manifest }) => manifest.epoch === 2,
      'epoch 3 is claimed': ({ manifest }) => manifest.epoch === 3,
      'a record is acknowledged': ({ acknowledged }) => !acknowledged.isEmpty(),
      'the snapshot covers a record': ({ manifest }) => !manifest.snapshot.isEmpty(),
      'the collector frees a slot': (state) => slotsOf(state).includes('free'),
    },
    shows: {
      manifest: ({ manifest: { epoch, start, snapshot } }) => ({ epoch, start, snapshot }),
      log: (state) => ({ slots: cells(slotsOf(state), state.manifest.start) }),
      records: ({ acknowledged }) => ({ acknowledged: cells(acknowledged.sort()) }),
      'writer-1': writerRow('writer-1'),
      'writer-2': writerRow('writer-2'),
      'writer-3': writerRow('writer-3'),
    },
  },
  scopes: {
    'a timeout': { timeouts: 1 },
    'a crash and a timeout': { writers: 1, crashes: 1, timeouts: 1 },
    'three writers': { writers: 3, records: 3 },
  },
  variants: {
    // A write is not conditional.
    'overwrites-slots': {
      set: { mayCreate: true },
      violates: 'acknowledged records are never lost',
    },
    // A write is not conditional.
    'overwrites-the-manifest': { set: { mayReplace: true }, violates: 'an epoch has one writer' },
    // A writer takes its successor's fence for its own first attempt.
    'takes-a-conflict-for-success': {
      set: { isOwn: (found, epoch) => found >= epoch },
      violates: 'acknowledged records are never lost',
    },
    // A writer stops because a retry conflicts with its own first attempt.
    'takes-its-own-write-for-a-fence': {
      set: { isOwn: false },
      violates: 'only a later epoch fences a writer',
    },
    // A writer finds the slot free after a 409, concludes that it is fenced, and stops.
    'takes-a-409-for-a-412': {
      set: { retries409: false },
      violates: 'only a later epoch fences a writer',
    },
    // The collector deletes a fence, so that the old writer's next put succeeds.
    'collects-fences': {
      set: { mustKeep: false },
      violates: 'acknowledged records are never lost',
    },
    // A slow writer puts its fence into a slot that the collector has freed, and does not check its epoch again.
    // This takes three writers.
    'trusts-its-fence': {
      set: { confirmsFence: false },
      violates: 'acknowledged records are never lost',
    },
    // An old writer reads the manifest again, ignores its epoch, and overwrites it.
    'refreshes-only-the-etag': {
      set: { isCurrent: true },
      violates: 'acknowledged records are never lost',
    },
  },
});
