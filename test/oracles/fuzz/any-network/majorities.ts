// Elections among five processes, some of which count wrongly. They are too large for an unreduced search.

import assert from 'node:assert';
import { Set as ValueSet } from 'immutable';
import {
  atMost,
  eachPair,
  invariant,
  type ProcessId,
  reachable,
  remember,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { confirmDecisions } from '../../../../checker/search/confirmation/confirm.ts';
import { buildExploration } from '../../../../checker/search/covering/index.ts';
import { Deadline } from '../../../../checker/search/limits/deadline.ts';
import { type CoveringRun, runCovering } from '../../pair-certificates/from-proof.ts';
import type { RandomSource } from '../random-source.ts';
import { certificateDifferences } from './certificates.ts';
import { withTuning } from './compare.ts';

type Message = { readonly kind: 'ask' | 'vote' | 'won'; readonly term: number };
type Voter = {
  readonly term: number;
  readonly at: 'voter' | 'candidate' | 'leader' | 'follower';
  readonly votes: ValueSet<ProcessId>;
};

export interface ElectionRules {
  readonly quorum: number;
  readonly maxTerm: number;
  readonly flaw?: 'counts a duplicate' | 'counts stale votes' | 'a leader votes' | undefined;
  readonly announces?: boolean;
  readonly resigns?: boolean;
  readonly crashes?: boolean;
}

const { role, protocol, step, send, sendAll } = vocabulary<Message, 'node'>();
const idle = (term: number, at: Voter['at'] = 'voter'): Voter => ({ term, at, votes: ValueSet() });

const voter = ({ quorum, flaw, announces = false, resigns = false }: ElectionRules) =>
  role<Voter>({
    initial: () => idle(0),
    durable: ['term'],
    actions: {
      stand: ({ term }, { self, peers }) =>
        step(
          { term: term + 1, at: 'candidate', votes: ValueSet([self]) },
          sendAll(peers, { kind: 'ask', term: term + 1 }),
        ),
      resign: ({ term, at }) => resigns && at === 'leader' && step(idle(term)),
    },
    on: {
      ask: (me, { from, term }) =>
        (term > me.term || (flaw === 'a leader votes' && me.at === 'leader' && term === me.term)) &&
        step(idle(term), send(from, { kind: 'vote', term })),
      vote(me, { from, term }, { peers }) {
        if (me.at !== 'candidate' || (term !== me.term && flaw !== 'counts stale votes'))
          return false;
        const votes = me.votes.add(from);
        const total = flaw === 'counts a duplicate' ? me.votes.size + 1 : votes.size;
        if (total < quorum) return step({ ...me, votes });
        return step(
          idle(me.term, 'leader'),
          sendAll(announces ? peers : [], { kind: 'won', term: me.term }),
        );
      },
      won: (me, { term }) => term >= me.term && step(idle(term, 'follower')),
    },
  });

export const ONE_WINNER = 'a term has one winner';

export function electionSpec(rules: ElectionRules): Spec {
  const roles = { node: { count: 5, symmetric: true, role: voter(rules) } };
  const model = remember(protocol({ name: 'election', roles: () => roles }), {
    facts: { elected: ValueSet<{ leader: ProcessId; term: number }>() },
    by: {
      node: (before, { at, term }, leader) => ({
        elected: at === 'leader' && before.at !== at && { leader, term },
      }),
    },
  });
  return spec(model, {
    about: 'five nodes elect a leader',
    network: 'any',
    faults: rules.crashes ? { crash: 'unlimited', restart: 'unlimited' } : {},
    bounds: { maxTerm: atMost(rules.maxTerm, 'node', ({ term }) => term) },
    properties: [
      invariant(
        ONE_WINNER,
        (_, { history: { elected } }) => elected.map(({ term }) => term).size === elected.size,
      ),
      invariant(
        'leaders have different terms',
        eachPair(
          'node',
          (one, other) => one.at !== 'leader' || other.at !== 'leader' || one.term !== other.term,
        ),
      ),
      reachable(
        'each term has a winner',
        (_, { history }) => history.elected.map(({ term }) => term).size === rules.maxTerm,
      ),
    ],
  });
}

export const majoritySpec = ({ pick, oneIn }: RandomSource): Spec =>
  electionSpec({
    quorum: pick(2, 3, 3, 3, 4, 5),
    maxTerm: pick(1, 1, 2),
    flaw: oneIn(2) ? pick('counts a duplicate', 'counts stale votes', 'a leader votes') : undefined,
    announces: oneIn(2),
    resigns: oneIn(2),
    crashes: oneIn(2),
  });

const MAX_STATES = 3000;

/** The properties that a search has violated or witnessed, by executions that the reference semantics replays. */
function decidedBy({ search, compiled, configuration }: CoveringRun): ReadonlySet<string> {
  const exploration = buildExploration(
    search,
    compiled,
    configuration,
    { strategy: 'bfs', seed: 1, limits: {} },
    0,
    false,
  );
  const results = confirmDecisions(configuration, exploration, new Deadline());
  return new Set(results.flatMap(({ name, path }) => (path ? name : [])));
}

/**
 * Compares a proof with quorums with the covering search alone, and throws if they differ.
 * @returns the violated or witnessed properties; undefined if the protocol is too large, or the proof gives up
 */
export async function compareWithCovering(
  election: Spec,
): Promise<ReadonlySet<string> | undefined> {
  const configuration = configure(election);
  const covering = withTuning({ shallow: 0, cellSize: 0 }, () =>
    runCovering(configuration, MAX_STATES),
  );
  if (!covering.search.isComplete) return undefined;
  const proved = withTuning({ shallow: 0, startsWithQuorums: true }, () =>
    runCovering(configuration),
  );
  const expected = decidedBy(covering);
  assert.deepStrictEqual(decidedBy(proved), expected);
  assert.deepStrictEqual(certificateDifferences(proved, expected), []);
  return proved.search.proof && expected;
}
