import { eventuallyAlways, reachable, type Spec, spec, weak } from '../checker/index.ts';
import { raftRandomTimeouts } from '../models/raft-random-timeouts.ts';

const fairness = weak('tick', 'timer clock', 'deliver', 'clientRequest', 'restart');

const LEADER_STAYS = 'eventually a leader stays in office';
const TIE_ENDS = 'a leader is elected after a split vote';

export const raftRandomTimeoutsSpec: Spec = spec(raftRandomTimeouts, {
  about: 'with random timeouts, a failed leader is replaced with probability 1',
  section: '1. Consensus: Raft',
  normalRun: TIE_ENDS,
  properties: [
    eventuallyAlways(LEADER_STAYS, ({ server }) => server.some(({ role }) => role === 'leader'), {
      fairness,
      probability: 1,
    }),
    eventuallyAlways(
      'eventually all that are up commit in their term',
      ({ server }, { isUp }) =>
        server.every(
          ({ term, log, commitIndex }, self) =>
            !isUp(self) || log.take(commitIndex).last()?.term === term,
        ),
      { fairness, probability: 1 },
    ),

    // A server that is down keeps its term, which shows how many elections the others have needed.
    reachable(TIE_ENDS, ({ server }, { isUp }) =>
      server.some(
        ({ role, term }) =>
          role === 'leader' && server.some((other, id) => !isUp(id) && other.term.next < term),
      ),
    ),
  ],
  synchronous: true,
  rising: { term: 3 },
  scopes: {
    'two servers': { servers: 2 },
    // The timeouts must be well above the latency (5.6).
    'two servers with a latency': { servers: 2, shortest: 4, longest: 5, maxLatency: 1 },
    'a server alone restarts': { servers: 1, crash: 1, restart: 1 },
    'one of three servers crashes': { crash: 1 },
  },
  accept: {
    'unreached-branch':
      'no message is late or lost here, and a leader runs no election timer; raft covers those cases',
  },
  variants: {
    // Servers that draw the same timeout at the start tie in every term.
    'drawn-once': { set: { draws: 'once' }, violates: LEADER_STAYS },
    'no-jitter': { set: { shortest: 2, longest: 2 }, violates: LEADER_STAYS },
    // Sooner or later a follower draws the shortest timeout, and deposes a healthy leader.
    'as-short-as-a-heartbeat': { set: { shortest: 1, longest: 2 }, violates: LEADER_STAYS },
    // A vote takes two ticks to come back, so a candidate may give up just before it has won.
    'as-short-as-a-round-trip': {
      set: { servers: 2, shortest: 2, longest: 3, latency: 1 },
      violates: LEADER_STAYS,
    },
  },
});
