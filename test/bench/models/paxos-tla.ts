import { Map, Set } from 'immutable';
import {
  allSubsets,
  behaviour,
  forEach,
  integer,
  invariant,
  type ProcessId,
  processes,
  reachable,
  type Spec,
  spec,
  system,
  value,
} from '../../../checker/index.ts';

type Message =
  | { readonly type: '1a'; readonly ballot: number }
  | {
      readonly type: '1b';
      readonly ballot: number;
      readonly acceptor: ProcessId;
      readonly vote: Vote;
    }
  | { readonly type: '2a'; readonly ballot: number; readonly value: ProcessId }
  | {
      readonly type: '2b';
      readonly ballot: number;
      readonly acceptor: ProcessId;
      readonly value: ProcessId;
    };

/** An acceptor's latest vote; ballot -1 before the first. */
interface Vote {
  readonly ballot: number;
  readonly value: ProcessId | null;
}

interface State {
  readonly promised: Map<ProcessId, number>;
  readonly voted: Map<ProcessId, Vote>;
  readonly messages: Set<Message>;
}

const ACCEPTORS = processes('acceptor', 3);
const VALUES = processes('value', 2);
const QUORUMS = allSubsets(ACCEPTORS).filter(({ size }) => size === 2);
const NO_VOTE: Vote = value({ ballot: -1, value: null });

const send = ({ messages }: State, message: Message) => ({
  messages: messages.add(value(message)),
});

function propose(state: State, ballot: number) {
  const { messages } = state;
  if (messages.some((one) => one.type === '2a' && one.ballot === ballot)) return false;
  const promises = messages
    .toArray()
    .flatMap((one) => (one.type === '1b' && one.ballot === ballot ? [one] : []));
  const isSafe = (proposal: ProcessId) =>
    QUORUMS.some((quorum) => {
      const votes = promises.filter(({ acceptor }) => quorum.has(acceptor)).map(({ vote }) => vote);
      const latest = Math.max(...votes.map((vote) => vote.ballot));
      return (
        votes.length === quorum.size &&
        (latest === -1 || votes.some((vote) => vote.ballot === latest && vote.value === proposal))
      );
    });
  return VALUES.filter(isSafe).map((one) => send(state, { type: '2a', ballot, value: one }));
}

const paxos = system({
  name: 'paxos with one set of messages',
  parameters: { ballots: integer(3, { from: 1, to: 6 }) },
  define: ({ ballots }) => {
    const all = Array.from({ length: ballots }, (_, ballot) => ballot);
    return behaviour<State>(
      {
        promised: Map(ACCEPTORS.map((one) => [one, -1])),
        voted: Map(ACCEPTORS.map((one) => [one, NO_VOTE])),
        messages: Set(),
      },
      {
        prepare: forEach(all, (state, ballot) => send(state, { type: '1a', ballot })),
        promise: forEach(
          ({ messages }) => messages,
          (state, { type, ballot }) =>
            type === '1a' &&
            ACCEPTORS.filter((one) => state.promised.get(one, -1) < ballot).map((acceptor) => ({
              promised: state.promised.set(acceptor, ballot),
              ...send(state, {
                type: '1b',
                ballot,
                acceptor,
                vote: state.voted.get(acceptor, NO_VOTE),
              }),
            })),
        ),
        propose: forEach(all, propose),
        accept: forEach(ACCEPTORS, (state, acceptor) =>
          state.messages.toArray().flatMap((message) => {
            if (message.type !== '2a' || message.ballot < state.promised.get(acceptor, -1))
              return [];
            const vote = { ballot: message.ballot, value: message.value };
            return {
              promised: state.promised.set(acceptor, vote.ballot),
              voted: state.voted.set(acceptor, value(vote)),
              ...send(state, { type: '2b', acceptor, ...vote }),
            };
          }),
        ),
      },
      { symmetric: [ACCEPTORS, VALUES] },
    );
  },
});

function chosen({ messages }: State): readonly ProcessId[] {
  const votes = messages.toArray().flatMap((one) => (one.type === '2b' ? [one] : []));
  return VALUES.filter((one) =>
    votes.some(
      ({ ballot }) =>
        votes.filter((vote) => vote.ballot === ballot && vote.value === one).length >= 2,
    ),
  );
}

export const paxosSpec: Spec = spec(paxos, {
  about: "Lamport's Paxos as a TLA+ user writes it, with symmetric acceptors and values",
  properties: [
    invariant('at most one value is chosen', (state) => chosen(state).length <= 1),
    reachable('a value is chosen', (state) => chosen(state).length === 1),
  ],
});
