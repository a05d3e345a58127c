/**
 * Raft with clocks, for properties that depend on timing: while a leader sends heartbeats, no other server starts an election,
 * and when it fails, another one follows (Ongaro and Ousterhout, 5.2 and 5.6). The steps are those of `raft`; this model adds
 * their timers.
 *
 * Simplified:
 * - Random timeouts. In the paper they make servers wait for different times; here each server has a fixed, different one.
 *   `raft-random-timeouts` draws them.
 * - Commands. By default, clients send one command a term, so that logs stay short.
 */
import { integer, type Outcome, type ProcessId, rulebook, vocabulary } from '../checker/index.ts';
import { type Message, nextFor, Server, server } from './raft.ts';

const rules = rulebook({
  /** Each server has a different election timeout, so that split votes do not repeat for ever (5.2). */
  patience: (self: ProcessId, servers: readonly ProcessId[]): number => 2 + servers.indexOf(self),
});

const { role, protocol, step, send, start } = vocabulary<Message, 'server', 'clock'>();

interface Surroundings {
  readonly self: ProcessId;
  all(role: 'server'): readonly ProcessId[];
}

/** Starts the clock: until the next heartbeat of a leader, or until the next election. */
const wait = ({ role }: Server, { self, all }: Surroundings) =>
  start('clock', role === 'leader' ? 1 : rules.patience(self, all('server')));

/** The steps of a server in `raft`, with the clock. */
const timed = (
  outcome: Outcome<Server, Message>,
  surroundings: Surroundings,
  waitsAnew: (next: Server) => boolean,
) =>
  [outcome || []]
    .flat()
    .map(({ next, sends }) => step(next, sends, waitsAnew(next) ? wait(next, surroundings) : []));

/** A server waits anew after a message from its leader, or from the candidate that gets its vote (5.2), or with a new role. */
const received = (
  before: Server,
  message: Message & { readonly from: ProcessId },
  surroundings: Surroundings,
  outcome: Outcome<Server, Message>,
) =>
  timed(outcome, surroundings, ({ role, term, votedFor }) => {
    const { kind, from } = message;
    const isHeld = kind === 'appendEntries' || (kind === 'requestVote' && votedFor === from);
    return (isHeld && message.term === term) || (role === 'leader') !== (before.role === 'leader');
  });

const { on = {}, actions = {}, durable = [] } = server(['x']);

/** Clients send commands until the log has this many entries of the leader's term. */
const clientsWith = (requests: number): typeof actions => ({
  clientRequest: (server, context) =>
    server.log.get(-requests)?.term !== server.term && actions['clientRequest']?.(server, context),
});

export const timedServer = role<Server>({
  durable,
  initial: (context) => step(Server(), wait(Server(), context)),
  recover: (server, context) => step(server, wait(server, context)),
  actions: clientsWith(1),
  timers: {
    clock(server, context) {
      if (server.role === 'leader') {
        const heartbeats = context.peers.map((peer) => send(peer, nextFor(peer, server)));
        return step(server, heartbeats, wait(server, context));
      }
      return timed(actions['timeout']?.(server, context), context, () => true);
    },
  },
  on: {
    requestVote: (server, message, context) =>
      received(server, message, context, on.requestVote?.(server, message, context)),
    voteReply: (server, message, context) =>
      received(server, message, context, on.voteReply?.(server, message, context)),
    appendEntries: (server, message, context) =>
      received(server, message, context, on.appendEntries?.(server, message, context)),
    appendReply: (server, message, context) =>
      received(server, message, context, on.appendReply?.(server, message, context)),
  },
});

export const raftWithClocks = protocol({
  name: 'raft-with-clocks',
  parameters: {
    servers: integer(3, { from: 1, to: 5 }),
    /** The number of commands that clients send in each term. */
    requests: integer(1, { from: 1, to: 3 }),
  },
  rules,
  roles: ({ servers, requests }) => ({
    server: {
      count: servers,
      role: role<Server>({ ...timedServer, actions: clientsWith(requests) }),
    },
  }),
});
