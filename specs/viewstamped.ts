import { Set } from 'immutable';
import {
  atMost,
  atMostOverall,
  type Bound,
  because,
  cells,
  eachPair,
  eachStep,
  invariant,
  messagesInFlight,
  type Property,
  reachable,
  reachableStep,
  remember,
  type Spec,
  type SubjectOf,
  some,
  spec,
} from '../checker/index.ts';
import { type Replica, viewstamped } from '../models/viewstamped.ts';

/** An operation, identified by its op-number and the view in which it was written. */
interface Write {
  readonly op: number;
  readonly view: number;
}

/** A primary executes an operation. A backup commits only in a step that also changes its log or its last normal view. */
const executes = (before: Replica, after: Replica): boolean =>
  after.commit > before.commit &&
  after.lastNormal === before.lastNormal &&
  after.log.equals(before.log);

const observed = remember(viewstamped, {
  facts: { written: Set<Write>(), acknowledged: Set<Write>() },
  by: {
    replica(before, after) {
      const { view, log, commit } = after;
      return {
        written: log.last() === view && { op: log.size, view },
        acknowledged: executes(before, after) && { op: commit, view: log.get(commit - 1, view) },
      };
    },
  },
});

type Observed = SubjectOf<typeof observed>;

/** Every acknowledged write is in the logs of at least this many replicas. */
const keptBy = (least: number, name: string, otherwise: string): Property<Observed> =>
  invariant(name, ({ replica }, { history }) => {
    const isKept = ({ op, view }: Write) =>
      replica.count(({ log }) => log.get(op - 1) === view) >= least;
    if (history.acknowledged.every(isKept)) return true;
    const lost = history.acknowledged.filterNot(isKept).map(({ op }) => op);
    return because(`operation ${lost.min()} was acknowledged, but ${otherwise}`);
  });

/** Whether two replicas have the same operations up to an op-number. */
const agree = (one: Replica, other: Replica, op: number): boolean =>
  one.log.take(op).equals(other.log.take(op));

const safety: readonly Property<Observed>[] = [
  keptBy(1, 'no acknowledged write is lost', 'no replica has it'),
  keptBy(2, 'a quorum has every acknowledged write', 'fewer than two replicas have it'),
  invariant(
    'replicas commit the same operations',
    eachPair('replica', (one, other) => one.commit > other.commit || agree(one, other, one.commit)),
  ),
  invariant(
    'the log of a later view has every committed operation',
    eachPair(
      'replica',
      (earlier, later) =>
        later.lastNormal <= earlier.lastNormal || agree(earlier, later, earlier.commit),
    ),
  ),
];

const views = (limit: number): Bound<Observed> => atMost(limit, 'replica', ({ view }) => view);

const writes = (limit: number): Bound<Observed> =>
  atMostOverall(limit, (_, { history }) => history.written.size);

const beginsView = (before: Replica, after: Replica): boolean =>
  !before.offers.isEmpty() && after.status === 'normal';

const dropsEntries = (before: Replica, after: Replica): boolean => after.log.size < before.log.size;

const shown = ({ view, status, lastNormal, log, commit }: Replica) => ({
  view,
  'view change': status === 'changing',
  'state transfer': status === 'transferring',
  'last normal': status !== 'normal' && lastNormal,
  log: cells(
    log.map((written) => `view ${written}`),
    commit,
  ),
});

export const viewstampedSpec: Spec = spec(observed, {
  about: 'acknowledged writes survive view changes and state transfers (Liskov and Cowling)',
  section: '6. Replication and consistency',
  normalRun: 'a new primary commits an operation of the previous view',
  properties: [
    safety,
    reachable(
      'a backup learns that an operation is committed',
      some('replica', ({ view, commit, prepared }) => view === 1 && commit > prepared),
    ),
    reachableStep(
      'a new primary commits an operation of the previous view',
      eachStep(
        'replica',
        (before, after) => executes(before, after) && after.log.last() === after.view - 1,
      ),
    ),
    reachableStep(
      'a view change drops an operation that was not committed',
      eachStep('replica', dropsEntries),
    ),
    reachableStep(
      'a backup catches up by state transfer',
      eachStep(
        'replica',
        (before, after) => before.status === 'transferring' && after.log.size > 1,
      ),
    ),
  ],
  labels: {
    'no acknowledged write is lost': 'Durability',
    'replicas commit the same operations': 'Agreement',
  },
  storyboard: {
    milestones: {
      'acknowledges a write': eachStep('replica', executes),
      'begins a view': eachStep('replica', beginsView),
      'drops log entries': eachStep('replica', dropsEntries),
    },
    shows: { replica: shown },
  },
  ignored: 'kept',
  bounds: { views: views(2), writes: writes(2) },
  // A lost message is one that is never delivered, so no scope needs that fault.
  scopes: {
    'two writes and a view change': {},
    'a duplicated message': { writes: 1, duplication: 1 },
    'any network': { network: 'any' },
  },
  spare: {
    'isNormalIn in replica prepareOk':
      'a stale PrepareOk counts only if the same replica is the primary again, in view 4',
    'isNormalIn in replica getState':
      'the replica that is not the new primary took part in the only view change, so its log is a prefix of the new one',
  },
  variants: {
    // Section 5.2: the replica cuts its log at its commit number and adopts the view. The next view change prefers that log.
    'as-in-the-paper': {
      set: { waitsForNewState: false, views: 3, writes: 3 },
      violates: 'no acknowledged write is lost',
      search: { strategy: 'guided', seed: 1, maxStates: 2_000_000 },
    },
    // The old primary still gets confirmations after the backups have sent their logs to the new one.
    'prepares-during-a-view-change': {
      set: { isNormalIn: ({ lastNormal }, view) => view === lastNormal },
      violates: 'no acknowledged write is lost',
    },
    'prepares-out-of-order': {
      set: { isNext: (op, log) => op > log.size },
      violates: 'a quorum has every acknowledged write',
    },
    // The paper counts f PrepareOk and f StartViewChange messages, but f + 1 DoViewChange messages, including the primary's own.
    'begins-a-view-with-f-logs': {
      set: { isQuorum: (offers) => offers >= 1 },
      violates: 'no acknowledged write is lost',
    },
    // A duplicated or delayed StartView resets the log of a backup that has since confirmed an operation.
    'accepts-a-late-start-view': {
      set: { isYetToStart: (replica, view) => view >= replica.view },
      violates: 'a quorum has every acknowledged write',
    },
  },
});

/** A third view is within reach of an exhaustive search only if few messages are in flight. Losses make room for new ones. */
export const viewstampedThreeViewsSpec: Spec = spec(observed, {
  name: 'viewstamped-three-views',
  about: 'acknowledged writes survive two view changes, with few messages in flight',
  section: '6. Replication and consistency',
  properties: [
    safety,
    invariant(
      'only one replica collects the logs of a view change',
      eachPair(
        'replica',
        (one, other) => one.view !== other.view || one.offers.isEmpty() || other.offers.isEmpty(),
      ),
    ),
    reachableStep(
      'a new primary prefers a shorter log of a later view',
      eachStep(
        'replica',
        (before, after) =>
          beginsView(before, after) && before.offers.some(({ log }) => log.size > after.log.size),
      ),
    ),
  ],
  labels: {
    'no acknowledged write is lost': 'Durability',
    'replicas commit the same operations': 'Agreement',
  },
  storyboard: {
    milestones: {
      'acknowledges a write': eachStep('replica', executes),
      'begins a view': eachStep('replica', beginsView),
      'drops log entries': eachStep('replica', dropsEntries),
    },
    shows: { replica: shown },
  },
  faults: { loss: 'unlimited' },
  bounds: { views: views(3), writes: writes(2), inFlight: messagesInFlight(2) },
  spare: { everything: 'the spec viewstamped tests the rules; this one adds a third view' },
  accept: {
    "unreached-branch: backup.status === 'transferring' in newState":
      'StartView overtakes NewState only with more messages in flight, as in the spec viewstamped',
  },
  variants: {
    // A deposed primary may have a long log of operations that were never committed.
    'longest-log-wins': {
      set: { isMoreRecent: (one, other) => one.log.size > other.log.size },
      violates: 'a quorum has every acknowledged write',
    },
  },
});
