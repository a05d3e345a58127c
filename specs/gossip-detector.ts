import {
  atMost,
  because,
  each,
  eachPair,
  eachStep,
  invariant,
  type ProcessId,
  processes,
  reachable,
  reachableStep,
  type Spec,
  spec,
  stepInvariant,
} from '../checker/index.ts';
import { gossipDetector, type Node, node as nodeAmong } from '../models/gossip-detector.ts';

/** The number of heartbeats after which all nodes know a crash: the last counter has spread, and its timeout has passed. */
const LATEST = 7;

const beatsOf = ({ counters }: Node, node: ProcessId): number => counters.get(node, 0);

/** Whether a node would send a new heartbeat if its timer fired now. */
function wouldGossip(one: Node, self: ProcessId): boolean {
  const nodes = processes('node', one.suspected.union(one.counters.keys()).size);
  const peers = nodes.filter((id) => id !== self);
  const context = {
    self,
    peers,
    all: () => nodes,
    isRunning: () => false,
    remaining: () => undefined,
  };
  return [nodeAmong(nodes).timers?.['gossip']?.(one, context) || []]
    .flat()
    .some(({ sends }) =>
      sends.some(({ message }) => message.counters.get(self, 0) > beatsOf(one, self)),
    );
}

/** All nodes gossip in every tick, in any order, so their timers have no other phase. */
export const gossipDetectorSpec: Spec = spec(gossipDetector, {
  about: 'failure detection by gossip suspects a node whose heartbeat counter stops (van Renesse)',
  section: '9. Failure models and detection',
  normalRun: 'a node has crashed, and all others know',
  properties: [
    stepInvariant(
      'counters never fall',
      eachStep('node', (before, after) =>
        before.counters.every((beats, node) => beats <= beatsOf(after, node)),
      ),
    ),
    invariant(
      'no node knows of more heartbeats than were sent',
      eachPair('node', (one, other, { first, second }) => {
        const [heard, were] = [beatsOf(one, second), beatsOf(other, second)];
        return (
          heard <= were ||
          because(`${first} knows of ${heard} heartbeats of ${second}, which has sent ${were}`)
        );
      }),
    ),
    invariant(
      'crashed nodes are suspected in time (completeness)',
      eachPair(
        'node',
        (one, other, { first, second, world }) =>
          !world.isUp(first) ||
          world.isUp(second) ||
          one.suspected.has(second) ||
          beatsOf(one, first) < beatsOf(other, second) + LATEST ||
          because(`${first} does not suspect ${second}`),
      ),
    ),
    invariant(
      'each trusted node has a timer',
      eachPair(
        'node',
        ({ suspected }, _, { first, second, world }) =>
          !world.isUp(first) ||
          suspected.has(second) ||
          world.remaining(first, `${second}`) !== undefined ||
          because(`${first} has no timer for ${second}`),
      ),
    ),
    invariant(
      'every running node continues to gossip',
      each(
        'node',
        (one, { self, world }) =>
          !world.isUp(self) ||
          (world.remaining(self, 'gossip') !== undefined && wouldGossip(one, self)),
      ),
    ),
    // No timeout tells a pause from a crash. The next two properties say when a false suspicion ends.
    invariant(
      'only crashed nodes are suspected (accuracy)',
      eachPair(
        'node',
        ({ suspected }, _, { first, second, world }) =>
          world.faults.pause > 0 ||
          !world.isUp(second) ||
          !suspected.has(second) ||
          because(`${first} suspects ${second}`),
      ),
    ),
    stepInvariant(
      'a node is trusted again only after a new heartbeat',
      eachStep('node', (before, after) =>
        before.suspected.every(
          (node) => after.suspected.has(node) || beatsOf(before, node) < beatsOf(after, node),
        ),
      ),
    ),
    stepInvariant(
      'a new heartbeat ends a suspicion, whoever passes it on',
      eachStep('node', (before, after) =>
        after.suspected.every((node) => beatsOf(after, node) <= beatsOf(before, node)),
      ),
    ),

    reachable(
      'a node has crashed, and all others know',
      ({ node }, { faults, isUp }) =>
        faults.crash === 1 &&
        node.every(
          ({ counters, suspected }, id) =>
            !isUp(id) || (suspected.size === 1 && counters.every((beats) => beats > 0)),
        ),
    ),
    reachableStep(
      'a node that was paused is trusted again',
      eachStep('node', (before, after) => before.suspected.size > after.suspected.size),
    ),
  ],
  labels: {
    'crashed nodes are suspected in time (completeness)': 'Strong completeness',
    'only crashed nodes are suspected (accuracy)': 'Strong accuracy',
  },
  bounds: { heartbeats: atMost(9, 'node', ({ counters }) => counters.max() ?? 0) },
  synchronous: true,
  scopes: {
    'a node crashes': { crash: 1 },
    'a message is lost': { loss: 1 },
    'a node is paused': { heartbeats: 5, pause: 1 },
  },
  variants: {
    'tells-only-of-itself': {
      set: { passesOn: false },
      violates: 'only crashed nodes are suspected (accuracy)',
    },
    'forgets-whom-it-suspects': {
      set: { remembersSuspected: false },
      violates: 'a node is trusted again only after a new heartbeat',
    },
    'counts-rumours-as-heartbeats': {
      set: { newer: (known, heard) => (heard >= known ? heard + 1 : known) },
      violates: 'no node knows of more heartbeats than were sent',
    },
    'takes-the-last-word': {
      set: { newer: (_, heard) => heard },
      violates: 'counters never fall',
    },
  },
});
