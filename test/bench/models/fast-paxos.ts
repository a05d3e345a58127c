// Fast Paxos with one set of messages. In ballot 0, each acceptor votes for the first proposal that reaches it.
// Every later ballot is a classic one, whose coordinator must keep a value that a quorum may have chosen.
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

/** An acceptor's latest vote; ballot -1 before the first. */
interface Vote {
  readonly ballot: number;
  readonly value: ProcessId | null;
}

type Message =
  | { readonly type: 'propose'; readonly value: ProcessId }
  | { readonly type: '1a'; readonly ballot: number }
  | { readonly type: '1b'; readonly ballot: number; readonly from: ProcessId; readonly vote: Vote }
  | { readonly type: '2a'; readonly vote: Vote }
  | { readonly type: '2b'; readonly from: ProcessId; readonly vote: Vote };

interface State {
  readonly promised: Map<ProcessId, number>;
  readonly voted: Map<ProcessId, Vote>;
  readonly messages: Set<Message>;
}

const ACCEPTORS = processes('acceptor', 4);
const VALUES = processes('value', 3);
/** Any three quorums intersect, so the same ones serve fast and classic ballots. */
const QUORUM = 3;
const QUORUMS = allSubsets(ACCEPTORS).filter(({ size }) => size === QUORUM);
const NO_VOTE: Vote = value({ ballot: -1, value: null });

const send = ({ messages }: State, message: Message) => ({
  messages: messages.add(value(message)),
});

const cast = (state: State, from: ProcessId, vote: Vote) => ({
  promised: state.promised.set(from, vote.ballot),
  voted: state.voted.set(from, vote),
  ...send(state, { type: '2b', from, vote }),
});

/** Whether no other value can have been chosen, given the latest votes of a quorum. */
function isSafe(proposal: ProcessId, votes: readonly Vote[]): boolean {
  const latest = Math.max(...votes.map(({ ballot }) => ballot));
  const others = votes.filter((vote) => vote.ballot === latest && vote.value !== proposal);
  if (latest !== 0) return latest < 0 || others.length === 0;
  return others.every((one) => others.filter((vote) => vote.value === one.value).length < 2);
}

function coordinate(state: State, ballot: number) {
  const { messages } = state;
  if (messages.some((one) => one.type === '2a' && one.vote.ballot === ballot)) return false;
  const promises = messages
    .toArray()
    .flatMap((one) => (one.type === '1b' && one.ballot === ballot ? [one] : []));
  const reports = QUORUMS.map((quorum) =>
    promises.filter(({ from }) => quorum.has(from)).map(({ vote }) => vote),
  ).filter(({ length }) => length === QUORUM);
  return VALUES.filter(
    (one) =>
      reports.some((votes) => isSafe(one, votes)) &&
      messages.has(value({ type: 'propose', value: one })),
  ).map((one) => send(state, { type: '2a', vote: value({ ballot, value: one }) }));
}

const fastPaxos = system({
  name: 'fast paxos with one set of messages',
  parameters: { ballots: integer(2, { from: 1, to: 4 }) },
  define: ({ ballots }) => {
    const classic = Array.from({ length: ballots - 1 }, (_, at) => at + 1);
    return behaviour<State>(
      {
        promised: Map(ACCEPTORS.map((one) => [one, -1])),
        voted: Map(ACCEPTORS.map((one) => [one, NO_VOTE])),
        messages: Set(),
      },
      {
        propose: forEach(VALUES, (state, one) => send(state, { type: 'propose', value: one })),
        voteFast: forEach(
          ACCEPTORS,
          (state, acceptor) =>
            state.promised.get(acceptor, -1) < 0 &&
            VALUES.filter((one) => state.messages.has(value({ type: 'propose', value: one }))).map(
              (one) => cast(state, acceptor, value({ ballot: 0, value: one })),
            ),
        ),
        prepare: forEach(classic, (state, ballot) => send(state, { type: '1a', ballot })),
        promise: forEach(ACCEPTORS, (state, from) =>
          classic
            .filter((ballot) => state.promised.get(from, -1) < ballot)
            .filter((ballot) => state.messages.has(value({ type: '1a', ballot })))
            .map((ballot) => ({
              promised: state.promised.set(from, ballot),
              ...send(state, { type: '1b', ballot, from, vote: state.voted.get(from, NO_VOTE) }),
            })),
        ),
        coordinate: forEach(classic, coordinate),
        accept: forEach(ACCEPTORS, (state, acceptor) =>
          state.messages
            .toArray()
            .flatMap((one) =>
              one.type === '2a' && one.vote.ballot >= state.promised.get(acceptor, -1)
                ? [cast(state, acceptor, one.vote)]
                : [],
            ),
        ),
      },
      { symmetric: [ACCEPTORS, VALUES] },
    );
  },
});

function chosen({ messages }: State): readonly ProcessId[] {
  const votes = messages.toArray().flatMap((one) => (one.type === '2b' ? [one.vote] : []));
  const isChosen = ({ ballot, value }: Vote) =>
    votes.filter((vote) => vote.ballot === ballot && vote.value === value).length >= QUORUM;
  return VALUES.filter((one) => votes.some((vote) => vote.value === one && isChosen(vote)));
}

export const fastPaxosSpec: Spec = spec(fastPaxos, {
  about: 'Fast Paxos as a TLA+ user writes it, with 144 permutations of acceptors and values',
  accept: { 'sampled-symmetry': 'a benchmark with more permutations than can be tested' },
  properties: [
    invariant('at most one value is chosen', (state) => chosen(state).length <= 1),
    reachable('a value is chosen', (state) => chosen(state).length === 1),
  ],
});
