import {
  eventually,
  invariant,
  reachable,
  type Spec,
  spec,
  stepInvariant,
  weak,
} from '../../checker/index.ts';
import { preVote } from '../../models/field-bugs/pre-vote.ts';

export const preVoteSpec: Spec = spec(preVote, {
  about: 'Raft with pre-vote must elect a leader while two of three servers are up',
  section: '11. Real-world bugs',
  normalRun: 'the server with the longer log leads',
  properties: [
    eventually(
      'the servers that are up elect a leader',
      ({ server }) => server.some(({ leads }) => leads),
      { fairness: weak('ask', 'deliver') },
    ),
    // That is what the pre-vote is for.
    stepInvariant('no term rises above the highest before a vote', ({ server }, after) =>
      after.server.every(({ term }) => server.some((other) => other.term >= term)),
    ),
    invariant('no server has a later term than the leader', ({ server }) =>
      server.every(({ leads, term }) => !leads || server.every((other) => other.term <= term)),
    ),

    reachable('the server with the longer log leads', ({ server }) =>
      server.some(({ leads, length }) => leads && length === 2),
    ),
  ],
  equalMessages: 'merged',
  scopes: {
    'the first has the longer log': {},
    'equal logs': { length: 1 },
  },
  variants: {
    'drops-earlier-terms': {
      set: { answersEarlierTerms: false },
      violates: 'the servers that are up elect a leader',
    },
  },
});
