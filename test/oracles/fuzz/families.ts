import type { Spec } from '../../../checker/index.ts';
import { compareWithEndlessHistory } from './any-network/endless-history.ts';
import {
  asymmetricHistorySpec,
  compareUnlessRejected,
  learnerSpec,
} from './any-network/learner-protocols.ts';
import { compareWithCovering, majoritySpec } from './any-network/majorities.ts';
import { anyNetworkSpec, anyNetworkSpecWithTimers } from './any-network/protocols.ts';
import { compareWithoutShifts, risingSpec } from './any-network/rising-protocols.ts';
import { earlyReplySpec, roundSpec } from './any-network/round-protocols.ts';
import { signedSpec } from './any-network/signed-protocols.ts';
import { compareWithNaive, diskFaults } from './disk-faults/compare.ts';
import { compareExceptions, exceptions } from './exceptions/compare.ts';
import { bags } from './families/bags.ts';
import { choices } from './families/choices.ts';
import { collections } from './families/collections.ts';
import { helpers } from './families/helpers.ts';
import { inboxReads } from './families/inbox-reads.ts';
import { liveness } from './families/liveness.ts';
import { nested } from './families/nested.ts';
import { networks } from './families/networks.ts';
import { numbers } from './families/numbers.ts';
import { protocolLiveness } from './families/protocol-liveness.ts';
import { protocols } from './families/protocols.ts';
import { recursion } from './families/recursion.ts';
import { refinement } from './families/refinement.ts';
import { risingNumbers } from './families/rising-numbers.ts';
import { risingProtocols } from './families/rising-protocols.ts';
import { structuredValues } from './families/structured-values.ts';
import { symmetric } from './families/symmetric.ts';
import { tables } from './families/tables.ts';
import type { RandomSource } from './random-source.ts';
import { compareWithSockets, sockets } from './sockets/compare.ts';
import { compareWithUnreduced, SYMMETRIC_FAMILIES } from './symmetric-liveness/compare.ts';

/** A kind of random model. */
export interface Family {
  readonly name: string;
  readonly draw: (random: RandomSource) => Spec;
  /** The number of its models in each round of the fuzzer. Cheap families come more often. */
  readonly weight: number;
  /** The number of searches of each model, each with its own properties, options and size limits. They share one oracle. */
  readonly trials: number;
  /** A second oracle, for code that both engines share. It draws the same model, and throws if it finds a difference. */
  readonly crossCheck?: (random: RandomSource) => Promise<unknown>;
  /** Replaces the usual comparison. It throws if it finds a difference, and returns undefined for a model that it skips. */
  readonly ownComparison?: (spec: Spec, random: RandomSource) => Promise<unknown>;
}

export const FAMILIES: readonly Family[] = [
  { name: 'numbers', draw: numbers, weight: 7, trials: 20 },
  { name: 'collections', draw: collections, weight: 3, trials: 6 },
  { name: 'bags', draw: bags, weight: 2, trials: 3 },
  { name: 'nested', draw: nested, weight: 3, trials: 5 },
  { name: 'tables', draw: tables, weight: 1, trials: 4 },
  { name: 'helpers', draw: helpers, weight: 2, trials: 3 },
  { name: 'recursion', draw: recursion, weight: 1, trials: 3 },
  { name: 'structured-values', draw: structuredValues, weight: 1, trials: 3 },
  { name: 'symmetric', draw: symmetric, weight: 2, trials: 6 },
  { name: 'protocols', draw: protocols, weight: 6, trials: 6 },
  { name: 'networks', draw: networks, weight: 20, trials: 2 },
  { name: 'liveness', draw: liveness, weight: 4, trials: 6 },
  { name: 'protocol-liveness', draw: protocolLiveness, weight: 7, trials: 2 },
  { name: 'choices', draw: choices, weight: 3, trials: 2 },
  { name: 'refinement', draw: refinement, weight: 3, trials: 10 },
  { name: 'inbox-reads', draw: inboxReads, weight: 4, trials: 5 },
  { name: 'rising-numbers', draw: risingNumbers, weight: 3, trials: 1 },
  { name: 'rising-protocols', draw: risingProtocols, weight: 1, trials: 1 },
  { name: 'disk-faults', draw: diskFaults, weight: 4, trials: 3, crossCheck: compareWithNaive },
  { name: 'sockets', draw: sockets, weight: 4, trials: 3, crossCheck: compareWithSockets },
  { name: 'exceptions', draw: exceptions, weight: 1, trials: 3, crossCheck: compareExceptions },
  ...Object.entries(SYMMETRIC_FAMILIES).map(([name, draw]) => ({
    name,
    draw,
    weight: 2,
    trials: 1,
    ownComparison: compareWithUnreduced,
  })),
  { name: 'any-network', draw: anyNetworkSpec, weight: 1, trials: 1 },
  { name: 'any-network-timers', draw: anyNetworkSpecWithTimers, weight: 1, trials: 1 },
  { name: 'any-network-rounds', draw: roundSpec, weight: 1, trials: 1 },
  { name: 'any-network-replies', draw: earlyReplySpec, weight: 1, trials: 1 },
  { name: 'any-network-signed', draw: signedSpec, weight: 1, trials: 1 },
  { name: 'any-network-learners', draw: learnerSpec, weight: 1, trials: 1 },
  {
    name: 'any-network-asymmetric-history',
    draw: asymmetricHistorySpec,
    weight: 1,
    trials: 1,
    ownComparison: compareUnlessRejected,
  },
  {
    name: 'any-network-endless-history',
    draw: anyNetworkSpec,
    weight: 1,
    trials: 1,
    ownComparison: compareWithEndlessHistory,
  },
  {
    name: 'any-network-rising',
    draw: risingSpec,
    weight: 1,
    trials: 1,
    ownComparison: compareWithoutShifts,
  },
  {
    name: 'majorities',
    draw: majoritySpec,
    weight: 1,
    trials: 1,
    ownComparison: compareWithCovering,
  },
];
