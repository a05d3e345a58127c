/**
 * Dijkstra and Scholten's termination detection, after the specification by Leslie Lamport, Markus Kuppe and Stephan Merz
 * (`ewd687a/EWD687a.tla` in tlaplus/Examples at 32a32c7, MIT licence).
 * With 4 processes, 4 edges and counters up to 2, it has 18,028 states.
 * It stands for a user's first port, so do not tune it.
 */

import { is, Map } from 'immutable';
import {
  anyStep,
  atMostOverall,
  behaviour,
  forEach,
  invariant,
  leadsTo,
  type Spec,
  spec,
  system,
  value,
  weak,
} from '../../../checker/index.ts';

type Proc = string;
type Edge = { from: Proc; to: Proc };
const leader = 'L';
const procs = ['L', 'P1', 'P2', 'P3'];
const edges = [
  ['L', 'P1'],
  ['P1', 'P2'],
  ['P2', 'P1'],
  ['P2', 'P3'],
].map(([from, to]) => value<Edge>({ from: from!, to: to! }));
const followers = procs.filter((p) => p !== leader);

interface State {
  readonly active: Map<Proc, boolean>;
  readonly msgs: Map<Edge, number>;
  readonly acks: Map<Edge, number>;
  readonly sentUnacked: Map<Edge, number>;
  readonly rcvdUnacked: Map<Edge, number>;
  readonly upEdge: Map<Proc, Edge | null>;
}

const inEdges = (p: Proc) => edges.filter((e) => e.to === p);
const outEdges = (p: Proc) => edges.filter((e) => e.from === p);
const zeros = Map(edges.map((e) => [e, 0]));
const add = (counts: Map<Edge, number>, e: Edge, n: number) =>
  counts.update(e, (count) => count! + n);
const neutral = ({ active, rcvdUnacked, sentUnacked }: State, p: Proc) =>
  !active.get(p) &&
  inEdges(p).every((e) => rcvdUnacked.get(e) === 0) &&
  outEdges(p).every((e) => sentUnacked.get(e) === 0);

const ewd687a = system({
  name: 'ewd687a',
  define: () =>
    behaviour<State>(
      {
        active: Map(procs.map((p) => [p, p === leader])),
        msgs: zeros,
        acks: zeros,
        sentUnacked: zeros,
        rcvdUnacked: zeros,
        upEdge: Map<Proc, Edge | null>(followers.map((p) => [p, null])),
      },
      {
        sendMsg: forEach(
          edges,
          (s: State, e) =>
            s.active.get(e.from)! && {
              sentUnacked: add(s.sentUnacked, e, 1),
              msgs: add(s.msgs, e, 1),
            },
        ),
        rcvAck: forEach(
          edges,
          (s: State, e) =>
            s.acks.get(e)! > 0 && {
              acks: add(s.acks, e, -1),
              sentUnacked: add(s.sentUnacked, e, -1),
            },
        ),
        sendAck: forEach(edges, (s: State, e) => {
          const p = e.to;
          if (s.rcvdUnacked.get(e) === 0) return false;
          const rcvdUnacked = add(s.rcvdUnacked, e, -1);
          const done = neutral({ ...s, rcvdUnacked }, p);
          if (is(e, s.upEdge.get(p)) && rcvdUnacked.get(e) === 0 && !done) return false;
          return {
            rcvdUnacked,
            acks: add(s.acks, e, 1),
            upEdge: done ? s.upEdge.set(p, null) : s.upEdge,
          };
        }),
        rcvMsg: forEach(
          edges,
          (s: State, e) =>
            s.msgs.get(e)! > 0 && {
              msgs: add(s.msgs, e, -1),
              rcvdUnacked: add(s.rcvdUnacked, e, 1),
              active: s.active.set(e.to, true),
              upEdge: neutral(s, e.to) ? s.upEdge.set(e.to, e) : s.upEdge,
            },
        ),
        idle: forEach(procs, (s: State, p) => ({ active: s.active.set(p, false) })),
      },
    ),
});

function reachesLeader(s: State, p: Proc) {
  let at: Proc | undefined = p;
  for (let i = 0; i < procs.length && at !== undefined && at !== leader; i++)
    at = s.upEdge.get(at)?.from;
  return at === leader;
}

export const ewd687aSpec: Spec = spec(ewd687a, {
  about: 'Dijkstra and Scholten detect the termination of a diffusing computation',
  bounds: {
    counters: atMostOverall(2, (s) =>
      Math.max(
        ...edges.flatMap((e) =>
          [s.msgs, s.acks, s.sentUnacked, s.rcvdUnacked].map((c) => c.get(e)!),
        ),
      ),
    ),
  },
  properties: [
    invariant(
      'TypeOK',
      (s) =>
        s.active.every((flag) => typeof flag === 'boolean') &&
        [s.msgs, s.acks, s.sentUnacked, s.rcvdUnacked].every((counts) =>
          counts.every((n) => Number.isInteger(n) && n >= 0),
        ) &&
        s.upEdge.every((e, p) => e === null || (e.to === p && edges.some((edge) => is(edge, e)))),
    ),
    invariant('DT1Inv', (s) => !neutral(s, leader) || followers.every((p) => neutral(s, p))),
    invariant('CountersConsistent', (s) =>
      edges.every(
        (e) => s.sentUnacked.get(e) === s.rcvdUnacked.get(e)! + s.acks.get(e)! + s.msgs.get(e)!,
      ),
    ),
    invariant('TreeWithRoot', (s) =>
      s.upEdge.every(
        (e) => e === null || [e.from, e.to].every((p) => reachesLeader(s, p) && !neutral(s, p)),
      ),
    ),
    leadsTo(
      'DT2',
      (s) => s.active.every((flag) => !flag) && s.msgs.every((n) => n === 0),
      (s) => neutral(s, leader),
      { fairness: weak(anyStep) },
    ),
  ],
});
