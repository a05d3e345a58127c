/** A delivery changes only the class of a Record. */

import { Record } from 'immutable';
import { invariant, spec, vocabulary } from '../../../../../checker/index.ts';

class Follower extends Record({ term: 1 }, 'Follower') {}
class Leader extends Record({ term: 1 }, 'Leader') {}
const { role, protocol, step, send } = vocabulary<{ kind: 'promote' }, 'node'>();

const node = role<Follower | Leader>({
  initial: ({ self }) => step(new Follower(), send(self, { kind: 'promote' })),
  on: { promote: ({ term }) => step(new Leader({ term })) },
  actions: { campaign: (me) => me instanceof Leader && me.term === 1 && step(me.set('term', 2)) },
});

export const recordClass = spec(
  protocol({ name: 'record-class', roles: () => ({ node: { count: 1, role: node } }) }),
  {
    about: 'the term stays 1',
    properties: [invariant('the term stays 1', ({ node }) => node.every(({ term }) => term === 1))],
  },
);
