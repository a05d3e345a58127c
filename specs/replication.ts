import { because, invariant, reachable, type Spec, spec } from '../checker/index.ts';
import { replication } from '../models/replication.ts';

export const replicationSpec: Spec = spec(replication, {
  about: 'a failover loses no acknowledged write, unless replication is asynchronous',
  section: '6. Replication and consistency',
  labels: { 'the primary has every acknowledged write': 'Durability' },
  normalRun: 'both replicas have a write, and its client hears of it',
  properties: [
    invariant('the primary has every acknowledged write', ({ client, primary, replica }) => {
      const current = replica.findEntry(({ isPrimary }) => isPrimary) ?? primary.entrySeq().first();
      if (current === undefined) return true;
      const [id, { writes }] = current;
      const lost = client.findKey((at, one) => at === 'done' && !writes.has(one));
      return lost === undefined || because(`${id} is the primary, and has no write of ${lost}`);
    }),

    reachable(
      'both replicas have a write, and its client hears of it',
      ({ client, primary }) =>
        client.every((at) => at === 'done') &&
        primary.some(({ copies }) => copies.size === 2 && copies.every(({ size }) => size > 0)),
    ),
    reachable(
      'the primary crashes, and a replica takes its place and a write',
      ({ client, primary, replica }, { isUp }) =>
        primary.every((_, id) => !isUp(id)) &&
        replica.some(({ isPrimary }) => isPrimary) &&
        client.every((at) => at === 'done'),
    ),
    reachable(
      'there are two primaries at once, since the monitor was wrong',
      ({ replica }, { faults }) => faults.crash === 0 && replica.some(({ isPrimary }) => isPrimary),
    ),
  ],
  network: 'fifo',
  equalMessages: 'merged',
  crashing: ['primary', 'replica'],
  synchronous: true,
  scopes: {
    synchronous: { crash: 2, restart: 1 },
    'semi-synchronous': { mode: 'semi-synchronous', crash: 2, restart: 1 },
    'semi-synchronous, two writes': { mode: 'semi-synchronous', clients: 2, crash: 1 },
    'three replicas': { mode: 'semi-synchronous', replicas: 3, crash: 1 },
    'asynchronous, without crashes': { mode: 'asynchronous' },
    'the monitor is wrong': {
      ...{ mode: 'semi-synchronous', synchronous: false, crash: 1, restart: 1 },
    },
  },
  spare: {
    copiesNeeded:
      'all modes but the asynchronous one are right; replication-progress tells them apart',
    'primary.isPrimary': 'it still has its initial value, so a crash loses nothing',
    'primary.term': 'it still has its initial value, so a crash loses nothing',
  },
  accept: {
    "unreached-branch: monitor.at !== 'electing' in ack":
      'the monitor waits for every replica, so only a duplicated answer could arrive after the election',
  },
  variants: {
    asynchronous: {
      set: { mode: 'asynchronous' },
      violates: 'the primary has every acknowledged write',
    },
    'promotes-the-wrong-replica': {
      set: { isMostAdvanced: (writes, copies) => copies.every(({ size }) => writes.size <= size) },
      violates: 'the primary has every acknowledged write',
    },
    'promotes-the-first-to-answer': {
      set: { mayPromote: true },
      violates: 'the primary has every acknowledged write',
    },
    'obeys-the-old-primary': {
      set: { isCurrent: true },
      violates: 'the primary has every acknowledged write',
    },
    // A replica takes each copy for the newest, so one that arrives late erases a write.
    'channels-not-fifo': {
      set: { network: 'unordered' },
      violates: 'the primary has every acknowledged write',
    },
  },
});
