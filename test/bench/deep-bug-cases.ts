import type { Spec } from '../../checker/index.ts';
import type { SpecSettings } from '../../checker/language/spec/variant.ts';
import { newLeaderAckSpec } from '../../specs/field-bugs/new-leader-ack.ts';
import { multiPaxosSpec } from '../../specs/multi-paxos.ts';
import { paxosSpec } from '../../specs/paxos.ts';
import { raftSpec } from '../../specs/raft.ts';
import { raftOneServerSpec } from '../../specs/raft-membership.ts';
import { raftReadsSpec } from '../../specs/raft-reads.ts';
import { viewstampedSpec } from '../../specs/viewstamped.ts';

/** A variant of the catalogue at bounds that are far too large for an exhaustive search. */
export interface DeepBug {
  readonly spec: Spec;
  readonly variant: string;
  readonly scope?: string;
  readonly set?: SpecSettings;
  /** The length of the shortest counterexample in the variant's own small scope. Cases 6 and 8 have it with three servers. */
  readonly known: number;
}

const FAULTS = { loss: 2, crash: 2, restart: 2 };

const RAFT = {
  spec: raftSpec,
  scope: 'deep',
  set: { maxTerm: 5, maxLog: 3, inFlight: 6, ...FAULTS },
};

const MEMBERSHIP = {
  spec: raftOneServerSpec,
  scope: 'two servers leave',
  set: { staying: 2, joining: 1, maxTerm: 5, maxLog: 6, inFlight: 6, candidates: 5, loss: 2 },
};

const MULTI_PAXOS = {
  spec: multiPaxosSpec,
  scope: 'each fault once',
  set: { maxBallot: 5, maxInstance: 3, inFlight: 8, ...FAULTS },
};

const PAXOS = {
  spec: paxosSpec,
  scope: 'deep',
  set: { proposers: 3, maxBallot: 5, inFlight: 8, ...FAULTS },
};

/** The heuristics of guided search may be tuned on this many cases. The others show whether the result generalises. */
export const TUNED = 6;

export const DEEP_BUGS: readonly DeepBug[] = [
  { spec: viewstampedSpec, variant: 'as-in-the-paper', known: 22 },
  { ...RAFT, variant: 'commits-earlier-terms', known: 26 },
  { ...MEMBERSHIP, variant: 'counts-who-is-no-member', known: 25 },
  { ...MULTI_PAXOS, variant: 'forgets-its-promise', known: 23 },
  { ...PAXOS, variant: 'forgets-its-ballot', known: 33 },
  {
    ...{ spec: raftReadsSpec, variant: 'votes-after-a-restart', known: 18 },
    scope: 'a lease, and a server restarts',
    set: { servers: 5, maxTerm: 5, rounds: 3, ...FAULTS },
  },
  { ...RAFT, variant: 'no-previous-entry-check', known: 18 },
  {
    ...RAFT,
    variant: 'commits-what-was-not-compared',
    set: { ...RAFT.set, servers: 5 },
    known: 14,
  },
  { ...MEMBERSHIP, variant: 'change-before-an-entry-of-the-term', known: 18 },
  { ...MULTI_PAXOS, variant: 'forgets-its-ballot', known: 23 },
  { ...PAXOS, variant: 'prefers-the-lowest-ballot', known: 30 },
  {
    ...{ spec: newLeaderAckSpec, variant: 'acknowledges-before-writing', known: 14 },
    scope: 'two leaders',
    set: { maxEpoch: 5, inFlight: 6, duplication: 1, ...FAULTS },
  },
];
