import {
  atMost,
  eachPair,
  invariant,
  messagesInFlight,
  reachable,
  spec,
} from '../../../../../../checker/index.ts';
import { raft as pure } from '../../../../../../models/raft.ts';
import { raft as mutable, raftWithObjects, type Term } from './raft.ts';

interface Server {
  readonly role: string;
  readonly term: Term;
  readonly commitIndex: number;
  readonly log: Iterable<{ readonly term: Term }>;
}

const hasOneLeader = (a: Server, b: Server) =>
  a.role !== 'leader' || b.role !== 'leader' || a.term !== b.term;

const agree = (a: Server, b: Server) =>
  [...a.log]
    .slice(0, Math.min(a.commitIndex, b.commitIndex))
    .every(({ term }, at) => term === [...b.log][at]?.term);

const common = {
  about: 'Raft in one of its two forms',
  scopes: {
    'each fault once': { loss: 1, duplication: 1, crash: 1, restart: 1 },
    'logs that diverge': { maxTerm: 3, maxLog: 2 },
    'four servers': { servers: 4, maxTerm: 1, inFlight: 3 },
    heartbeats: { heartbeats: true, maxLog: 2 },
  },
};

export const pureRaft = spec(pure, {
  ...common,
  properties: [
    invariant('one leader in a term', eachPair('server', hasOneLeader)),
    invariant('committed entries agree', eachPair('server', agree)),
    reachable('an entry is committed', ({ server }) => server.some((one) => one.commitIndex > 0)),
  ],
  bounds: {
    maxTerm: atMost(2, 'server', ({ term }) => term),
    maxLog: atMost(1, 'server', ({ log }) => [...log].length),
    inFlight: messagesInFlight(2),
  },
});

export const mutableRaft = spec(mutable, {
  ...common,
  properties: [
    invariant('one leader in a term', eachPair('server', hasOneLeader)),
    invariant('committed entries agree', eachPair('server', agree)),
    reachable('an entry is committed', ({ server }) => server.some((one) => one.commitIndex > 0)),
  ],
  bounds: {
    maxTerm: atMost(2, 'server', ({ term }) => term),
    maxLog: atMost(1, 'server', ({ log }) => [...log].length),
    inFlight: messagesInFlight(2),
  },
});

export const objectRaft = spec(raftWithObjects, {
  ...common,
  properties: [
    invariant('one leader in a term', eachPair('server', hasOneLeader)),
    invariant('committed entries agree', eachPair('server', agree)),
    reachable('an entry is committed', ({ server }) => server.some((one) => one.commitIndex > 0)),
  ],
  bounds: {
    maxTerm: atMost(2, 'server', ({ term }) => term),
    maxLog: atMost(1, 'server', ({ log }) => [...log].length),
    inFlight: messagesInFlight(2),
  },
});
