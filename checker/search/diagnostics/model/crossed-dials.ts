/**
 * Two processes that dial each other at once have two sockets, but share one connection in Holds, so `close` ends both. States do not record
 * who has opened a connection, so this is found by following the shortest executions with the reference semantics.
 */

import { Set as ImmutableSet, List, Map } from 'immutable';
import type { Finding } from '../../../language/findings/finding.ts';
import { noteFirstSighting } from '../../../language/first-sightings.ts';
import { isClose, Step, toAlternatives } from '../../../language/model/effects.ts';
import type { Envelope } from '../../../language/model/subject.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import type { Environment } from '../../../language/spec/faults.ts';
import type { ProcessId } from '../../../language/values/process-id.ts';
import { exceededBound, transitionSystemOf } from '../../semantics/configured-system.ts';
import { isOverConnection } from '../../semantics/inbox.ts';
import type { Successor } from '../../semantics/transition-system.ts';
import { actionOf, laneOf } from '../../semantics/transition-text.ts';
import type { SearchObserver } from '../detector.ts';

/** The reference semantics is slow, and processes dial early. */
const MAX_TRANSITIONS = 3_000;

/** For each end of an open connection, as the names of its process and its peer, whether the process has first sent on it or read from it. */
type Ends = Map<List<string>, 'dialled' | 'accepted'>;

const endOf = (self: unknown, peer: unknown) => List([String(self), String(peer)]);

/** Observes which roles dial and close, so that only a model in which dials may cross pays for the search. */
export function watchDials(configuration: Configuration): SearchObserver | undefined {
  if (configuration.environment.connections.length === 0) return undefined;
  const dials = new Set<string>();
  const closes = new Set<string>();
  const isMutual = (pair: string) =>
    dials.has(pair) && dials.has(pair.split('\n').reverse().join('\n'));
  /** @param sender the sender of the message that the function handles, to which it only replies */
  function record(role: string, outcome: unknown, sender: unknown): void {
    const known = closes.size + dials.size;
    for (const step of toAlternatives(outcome).filter((one) => one instanceof Step))
      for (const output of step.sends) {
        const pair = `${role}\n${output.to?.role}`;
        if (isClose(output)) closes.add(pair);
        else if (output.to !== sender) dials.add(pair);
      }
    if (closes.size + dials.size > known) noteFirstSighting();
  }
  return {
    listenTo: (target) => (args, outcome) =>
      record(target.role, outcome, target.isHandler && args[1]?.['from']),
    conclude: () => ([...closes].some(isMutual) ? findCrossedClose(configuration) : []),
  };
}

function findCrossedClose(configuration: Configuration): readonly Finding[] {
  const { environment } = configuration;
  const system = transitionSystemOf(configuration);
  const queue = system.initial.map((state) => ({
    state,
    ends: withDials(environment, Map(), system.view(state).inFlight),
  }));
  const visited = ImmutableSet<List<unknown>>().asMutable();
  // The queue grows while it is read.
  for (const { state, ends } of queue) {
    if (queue.length > MAX_TRANSITIONS) break;
    const key = List([system.key(state), ends]);
    if (visited.has(key)) continue;
    visited.add(key);
    for (const successor of system.successors(state)) {
      const { target, transition } = successor;
      const view = system.view(target);
      if (exceededBound(configuration, target, view)) continue;
      const self = laneOf(transition);
      const peer = closedBy(successor).find((other) =>
        [endOf(self, other), endOf(other, self)].every((end) => ends.get(end) === 'dialled'),
      );
      if (peer !== undefined) return [crossedDials(successor, peer)];
      queue.push({ state: target, ends: endsAfter(environment, ends, successor) });
    }
  }
  return [];
}

/** The peers whose open connection a step closes. The handler of a message from an ended connection closes that one instead. */
const closedBy = ({ closed = [], transition, envelope }: Successor): readonly ProcessId[] =>
  closed.filter((peer) => !('connection' in transition && peer === envelope?.from));

function endsAfter(environment: Environment, before: Ends, successor: Successor): Ends {
  const { transition, envelope, sent = [], undeliverable = [] } = successor;
  if (transition.kind === 'crash')
    return before.filterNot((_, end) => end.includes(transition.process));
  if (transition.kind === 'disconnect')
    return before.filterNot((_, end) => end.isSubset(transition.between));
  const isRead =
    transition.kind === 'deliver' &&
    !transition.connection &&
    envelope &&
    isOverConnection(environment, envelope);
  const read = isRead
    ? before.update(endOf(envelope.to, envelope.from), (use) => use ?? 'accepted')
    : before;
  const self = laneOf(transition);
  return withDials(
    environment,
    read,
    sent.filter((one) => !undeliverable.includes(one)),
  ).deleteAll(closedBy(successor).flatMap((peer) => [endOf(self, peer), endOf(peer, self)]));
}

const withDials = (environment: Environment, before: Ends, sent: readonly Envelope[]): Ends =>
  sent
    .filter((envelope) => isOverConnection(environment, envelope))
    .reduce(
      (ends, { from, to }) => ends.update(endOf(from, to), (use) => use ?? 'dialled'),
      before,
    );

const crossedDials = ({ transition }: Successor, peer: ProcessId): Finding => ({
  code: 'crossed-dials',
  subject: actionOf(transition),
  seen: `${laneOf(transition)} and ${peer} opened a connection to each other at once, and the close in "${actionOf(transition)}" ended both.`,
  why: 'Holds gives a pair one connection. With two real sockets, each process may close the one that the other keeps, which was not checked.',
  remedy:
    'Model the two sockets with ids in the messages. If only one of the real processes ever connects, let only that one send first.',
});
