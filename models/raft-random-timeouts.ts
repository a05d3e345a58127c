/**
 * Raft with random election timeouts, which end split votes (Ongaro and Ousterhout, 5.2). A server takes the steps of `raft`, and
 * starts its clock at the same moments as in `raft-with-clocks`, but draws the duration each time.
 *
 * Simplified:
 * - Durations. A heartbeat is due after one tick, and an election after two or three. More durations only make ties rarer.
 * - Commands. Clients send one command a term, so that logs stay short.
 */
import { Range, Record } from 'immutable';
import {
  atRandom,
  choice,
  integer,
  type Outcome,
  randomTicks,
  vocabulary,
} from '../checker/index.ts';
import { type Message, Server } from './raft.ts';
import { timedServer } from './raft-with-clocks.ts';

const { role, protocol, step, start } = vocabulary<Message, 'server', 'clock'>();

const HEARTBEAT = 1;

/** A server of `raft`. If it draws only once, which is a bug, it keeps the result in `fixedTimeout`; otherwise that is 0. */
const Node = Record({ ...Server().toObject(), fixedTimeout: 0 }, 'Node');
type Node = ReturnType<typeof Node>;

const { on = {}, actions = {}, timers = {} } = timedServer;

function randomServer(shortest: number, longest: number, drawsOnce: boolean) {
  const wait = ({ role, fixedTimeout }: Node) =>
    start('clock', role === 'leader' ? HEARTBEAT : fixedTimeout || randomTicks(shortest, longest));

  /** A function of `raft-with-clocks`, with a random timeout in place of each fixed one. */
  const drawing =
    <Input extends unknown[]>(
      run?: (server: Server, ...input: Input) => Outcome<Server, Message>,
    ) =>
    (node: Node, ...input: Input) => {
      const { fixedTimeout, ...fields } = node.toObject();
      return [run?.(Server(fields), ...input) || []].flat().map(({ next, sends, timers }) => {
        const after = Node({ ...next.toObject(), fixedTimeout });
        return step(after, sends, timers.length > 0 && wait(after));
      });
    };

  const boot = (node: Node) => step(node, wait(node));

  return role<Node>({
    durable: ['term', 'votedFor', 'log', 'fixedTimeout'],
    initial() {
      const timeouts = drawsOnce ? Range(shortest, longest + 1).toArray() : [0];
      return atRandom(timeouts.map((fixedTimeout) => boot(Node({ fixedTimeout }))));
    },
    recover: boot,
    actions: { clientRequest: drawing(actions['clientRequest']) },
    timers: { clock: drawing(timers.clock) },
    on: {
      requestVote: drawing(on.requestVote),
      voteReply: drawing(on.voteReply),
      appendEntries: drawing(on.appendEntries),
      appendReply: drawing(on.appendReply),
    },
  });
}

export const raftRandomTimeouts = protocol({
  name: 'raft-random-timeouts',
  parameters: {
    servers: integer(3, { from: 1, to: 5 }),
    shortest: integer(2, { from: 1, to: 9 }),
    longest: integer(3, { from: 1, to: 9 }),
    draws: choice('always', 'once'),
  },
  roles: ({ servers, shortest, longest, draws }) => ({
    server: {
      count: servers,
      symmetric: true,
      role: randomServer(shortest, longest, draws === 'once'),
    },
  }),
});
