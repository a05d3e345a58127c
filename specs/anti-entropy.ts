import { Map } from 'immutable';
import {
  because,
  eachPair,
  eachStep,
  eventuallyAlways,
  invariant,
  type Outcome,
  type ProcessId,
  reachable,
  type Spec,
  spec,
  stepInvariant,
  stepsOf,
  weak,
} from '../checker/index.ts';
import { antiEntropy, type Message, type Node, node } from '../models/anti-entropy.ts';
import { NOTHING } from '../models/versions.ts';
import { winsOver } from './version-order.ts';

/** Time passes, timers are served, and messages arrive unless they are lost. */
const fairness = weak('tick', 'deliver', stepsOf('node'));

type Member = readonly [id: ProcessId, state: Node];

const contextOf = ([self]: Member, [peer]: Member) => ({
  self,
  peers: [peer],
  all: () => [self, peer],
  isRunning: () => false,
  remaining: () => undefined,
});

/** The keys whose versions are sent in the rest of a comparison, if nothing else happens. The tree has three levels. */
const keysSent = (
  outcome: Outcome<Node, Message>,
  sender: Member,
  receiver: Member,
  levels = 3,
): string[] =>
  [outcome || []]
    .flat()
    .flatMap(({ sends }) => sends)
    .flatMap(({ message }) => {
      if (message.kind === 'update') return [...message.versions.keys()];
      const reply =
        levels > 0 &&
        node.on?.compare?.(
          receiver[1],
          { ...message, from: sender[0] },
          contextOf(receiver, sender),
        );
      return keysSent(reply, receiver, sender, levels - 1);
    });

/** Both nodes compare in every tick, in either order, so their timers have no other phase. */
export const antiEntropySpec: Spec = spec(antiEntropy, {
  about: 'nodes find their differences with Merkle trees and repair them (Dynamo)',
  section: '6. Replication and consistency',
  labels: { 'in the end both nodes have the same data': 'Convergence' },
  normalRun: 'a node has version D of one key, and the other gets it',
  properties: [
    eventuallyAlways(
      'in the end both nodes have the same data',
      eachPair('node', (one, other) =>
        one.data.every(({ value }, key) => other.data.get(key, NOTHING).value === value),
      ),
      { fairness },
    ),
    stepInvariant(
      'no newer version is overwritten',
      eachStep('node', (before, after) =>
        before.data.every((version, key) => !winsOver(version, after.data.get(key, NOTHING))),
      ),
    ),
    stepInvariant(
      'a repair copies the version that the other node has for the same key',
      (before, after) =>
        after.node.every(
          ({ data, written }, id) =>
            written !== before.node.get(id)?.written ||
            data.every(({ number, value }, key) =>
              before.node.some(
                (one) => one.data.get(key)?.number === number && one.data.get(key)?.value === value,
              ),
            ),
        ),
    ),
    // A written key may have differed when a message was sent. The next property covers such keys once they agree.
    invariant('only what differs is exchanged', ({ node }, { inFlight }) => {
      const isWritten = (keys: string) =>
        node.some(({ data }) => data.some(({ number }, key) => number > 0 && keys.includes(key)));
      return inFlight.every(({ message }) => {
        if ('versions' in message && Map.isMap(message.versions))
          return message.versions.keySeq().every((key) => isWritten(String(key)));
        // Below a subtree, the hashes are those of all its parts.
        if ('hashes' in message && Map.isMap(message.hashes))
          return message.hashes.has('abc') || isWritten(message.hashes.keySeq().join(''));
        return false;
      });
    }),
    invariant(
      'a new comparison would send no key on which the nodes agree',
      eachPair('node', (one, other, { first, second }) => {
        const [sender, receiver]: [Member, Member] = [
          [first, one],
          [second, other],
        ];
        const begun = node.timers?.compare?.(one, contextOf(sender, receiver));
        const needless = keysSent(begun, sender, receiver).find(
          (key) => one.data.get(key)?.value === other.data.get(key)?.value,
        );
        return needless === undefined || because(`key ${needless} would be sent`);
      }),
    ),

    reachable(
      'a node has version D of one key, and the other gets it',
      ({ node }, { inFlight }) =>
        inFlight.isEmpty() &&
        node.count(({ written }) => written) === 1 &&
        node.every(({ data }) => data.get('c')?.value === 'D'),
    ),
    reachable('both have written the same key, and agree on one value', ({ node }) =>
      node.every(({ data, written }) => {
        const { number, value } = data.get('a', NOTHING);
        return written && number === 1 && value === 'E';
      }),
    ),
  ],
  synchronous: true,
  scopes: {
    'a message is lost': { loss: 1 },
    'a message comes twice': { duplication: 1 },
  },
  variants: {
    'compares-once': {
      set: { comparesAgain: false },
      violates: 'in the end both nodes have the same data',
    },
    // Of two versions with the same number, each node prefers its own.
    'ties-broken-differently': {
      set: { mayReplace: (version, stored) => version.number > stored.number },
      violates: 'in the end both nodes have the same data',
    },
    'last-to-arrive-wins': {
      set: { mayReplace: true },
      violates: 'no newer version is overwritten',
    },
    'exchanges-everything': {
      set: { isDifferent: true },
      violates: 'only what differs is exchanged',
    },
  },
});
