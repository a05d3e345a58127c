/**
 * Checkpoint coordination in a replicated state machine, after Andrew Helwer's specification
 * (`CheckpointCoordination/CheckpointCoordination.tla` in tlaplus/Examples at 32a32c7, MIT licence).
 * With 3 symmetric nodes and logs of 2 entries, it has 34,380 states.
 * It stands for a user's first port, so do not tune it.
 */

import { List, Map } from 'immutable';
import {
  atMostOverall,
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  type Spec,
  spec,
  system,
  value,
} from '../../../checker/index.ts';
import type { Action } from '../../../checker/language/model/system.ts';

const nodes = processes('node', 3);
const MAJORITY = 2;
const MAX_LOG = 2;
const indices = Array.from({ length: MAX_LOG }, (_, i) => i + 1);

type Log = List<ProcessId | null>;
type Lease = { node: ProcessId; counter: number };
interface State {
  readonly up: Map<ProcessId, boolean>;
  readonly path: Map<List<ProcessId>, boolean>;
  readonly leader: ProcessId | null;
  readonly log: Map<ProcessId, Log>;
  readonly executed: Map<ProcessId, number>;
  readonly lastVote: Map<ProcessId, number>;
  readonly lease: Map<ProcessId, Lease | null>;
  readonly canCheckpoint: Map<ProcessId, boolean>;
  readonly checkpointing: Map<ProcessId, boolean>;
  readonly timeout: number;
  readonly latest: { log: Log; counter: number };
}

const perNode = <V>(v: V) => Map<ProcessId, V>(nodes.map((n) => [n, v]));
const pairs = nodes.flatMap((src) => nodes.map((dst): [ProcessId, ProcessId] => [src, dst]));
const blank: Log = List(indices.map(() => null));

const readLog = (s: State, n: ProcessId, i: number) => s.log.get(n)!.get(i - 1, null);
const openIndices = (s: State) =>
  indices.filter((i) => nodes.every((n) => readLog(s, n, i) === null));
const reaches = (s: State, src: ProcessId, dst: ProcessId) =>
  s.up.get(src)! && s.up.get(dst)! && s.path.get(List([src, dst]))!;
const connected = (s: State, a: ProcessId, b: ProcessId) => reaches(s, a, b) && reaches(s, b, a);
const hasQuorum = (s: State, n: ProcessId) =>
  s.up.get(n)! && nodes.filter((m) => connected(s, n, m)).length >= MAJORITY;
const forget = (s: State, n: ProcessId) => ({
  lease: s.lease.set(n, null),
  canCheckpoint: s.canCheckpoint.set(n, false),
  checkpointing: s.checkpointing.set(n, false),
});

const initial: State = {
  up: perNode(true),
  path: Map(pairs.map((pair) => [List(pair), true])),
  leader: null,
  log: perNode(blank),
  executed: perNode(1),
  lastVote: perNode(1),
  lease: perNode<Lease | null>(null),
  canCheckpoint: perNode(false),
  checkpointing: perNode(false),
  timeout: 1,
  latest: { log: blank, counter: 1 },
};

const actions: Record<string, Action<State>> = {
  nodeFailure: forEach(nodes, (s: State, n) => ({
    up: s.up.set(n, false),
    leader: s.leader === n ? null : s.leader,
    executed: s.executed.set(n, 1),
    lastVote: s.lastVote.set(n, 1),
    ...forget(s, n),
  })),
  nodeRecovery: forEach(
    nodes,
    (s: State, n) =>
      !s.up.get(n) && {
        up: s.up.set(n, true),
        log: s.log.update(n, (log) =>
          s.latest.log.take(s.latest.counter - 1).concat(log!.skip(s.latest.counter - 1)),
        ),
        executed: s.executed.set(n, s.latest.counter),
        lastVote: s.lastVote.set(n, 1),
        ...forget(s, n),
      },
  ),
  networkFailure: forEach(
    pairs,
    (s: State, [src, dst]) => src !== dst && { path: s.path.set(List([src, dst]), false) },
  ),
  networkRecovery: forEach(pairs, (s: State, [src, dst]) => ({
    path: s.path.set(List([src, dst]), true),
  })),
  electLeader: forEach(
    nodes,
    (s: State, n) =>
      s.leader === null &&
      !s.checkpointing.get(n) &&
      hasQuorum(s, n) &&
      s.executed.get(n) === openIndices(s)[0] && {
        leader: n,
        canCheckpoint: s.canCheckpoint.set(n, false),
      },
  ),
  sendRequest: forEach(nodes, (s: State, prospect) => {
    const { leader } = s;
    if (
      leader === null ||
      !hasQuorum(s, leader) ||
      leader === prospect ||
      !connected(s, leader, prospect)
    )
      return false;
    const lease = s.lease.get(leader);
    const replace =
      !lease ||
      lease.counter < s.timeout ||
      (connected(s, leader, lease.node) && lease.counter < s.lastVote.get(lease.node)!);
    if (!replace) return false;
    const index = openIndices(s)[0]!;
    return {
      log: s.log.map((log, n) => (reaches(s, leader, n) ? log.set(index - 1, prospect) : log)),
      lease: s.lease.set(leader, value({ node: prospect, counter: index })),
    };
  }),
  propagate: forEach(
    pairs,
    (s: State, [src, dst]) =>
      reaches(s, src, dst) && {
        log: s.log.set(dst, List(indices.map((i) => readLog(s, dst, i) ?? readLog(s, src, i)))),
      },
  ),
  process: forEach(nodes, (s: State, n) => {
    const counter = s.executed.get(n)!;
    const request = readLog(s, n, counter);
    if (!s.up.get(n) || s.checkpointing.get(n) || request === null) return false;
    const timedOut = counter < s.timeout;
    return {
      canCheckpoint: s.canCheckpoint.set(n, s.leader !== n && n === request && !timedOut),
      lease:
        n === s.leader
          ? s.lease
          : s.lease.set(n, timedOut ? null : value({ node: request, counter })),
      executed: s.executed.set(n, counter + 1),
    };
  }),
  startCheckpoint: forEach(
    nodes,
    (s: State, n) => s.canCheckpoint.get(n)! && { checkpointing: s.checkpointing.set(n, true) },
  ),
  finishCheckpoint: forEach(nodes, (s: State, n) => {
    if (!s.checkpointing.get(n)) return false;
    const counter = s.executed.get(n)!;
    return {
      lastVote: s.lastVote.set(n, counter),
      ...forget(s, n),
      latest: { log: s.log.get(n)!.take(counter - 1), counter },
    };
  }),
  triggerTimeout: (s) => {
    if (nodes.every((n) => readLog(s, n, s.timeout) === null)) return false;
    const stillValid = (flag: boolean, n: ProcessId) => flag && s.lease.get(n)!.counter > s.timeout;
    return {
      timeout: s.timeout + 1,
      canCheckpoint: s.canCheckpoint.map(stillValid),
      checkpointing: s.checkpointing.map(stillValid),
    };
  },
};

const checkpoint = system({
  name: 'checkpoint',
  define: () => behaviour<State>(initial, actions, { symmetric: [nodes] }),
});

const isLog = (log: Log) => log.every((entry) => entry === null || nodes.includes(entry));
const isIndex = (i: number) => indices.includes(i);
const isFlag = (flag: boolean) => typeof flag === 'boolean';

export const checkpointSpec: Spec = spec(checkpoint, {
  about: 'only one secondary of a replicated state machine takes a checkpoint at a time',
  bounds: { used: atMostOverall(MAX_LOG - 1, (s) => MAX_LOG - openIndices(s).length) },
  properties: [
    invariant(
      'TypeInvariant',
      (s) =>
        s.up.every(isFlag) &&
        s.path.every(isFlag) &&
        (s.leader === null || nodes.includes(s.leader)) &&
        s.log.every(isLog) &&
        s.executed.every(isIndex) &&
        s.lastVote.every(isIndex) &&
        s.lease.every(
          (lease) => lease === null || (nodes.includes(lease.node) && isIndex(lease.counter)),
        ) &&
        s.canCheckpoint.every(isFlag) &&
        s.checkpointing.every(isFlag) &&
        isIndex(s.timeout) &&
        isLog(s.latest.log) &&
        isIndex(s.latest.counter),
    ),
    invariant('SafetyInvariant', (s) => {
      const involved = nodes.filter((n) => s.canCheckpoint.get(n) || s.checkpointing.get(n));
      return (
        (s.leader === null ||
          involved.every((n) => n !== s.leader && s.lease.get(s.leader!)?.node === n)) &&
        s.canCheckpoint.count((flag) => flag) <= 1 &&
        s.checkpointing.count((flag) => flag) <= 1 &&
        involved.every((n) => {
          const lease = s.lease.get(n);
          return s.canCheckpoint.get(n) && lease && lease.node === n && lease.counter >= s.timeout;
        }) &&
        indices.every((i) =>
          pairs.every(
            ([a, b]) =>
              readLog(s, a, i) === null ||
              readLog(s, b, i) === null ||
              readLog(s, a, i) === readLog(s, b, i),
          ),
        )
      );
    }),
  ],
});
