// Every vote is counted, so no step is blocked.

import { each, eventually, spec, vocabulary, weak } from '../../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'vote' }, 'voter' | 'counter'>();
const voter = role({ initial: () => step('voted', send('counter', { kind: 'vote' })) });
const tally = (votes: number) => ({ votes, open: votes < 3 });
const counter = role({
  initial: () => ({ votes: 0, open: true }),
  on: { vote: (me) => (me.open ? step(tally(me.votes + 1)) : step(me)) },
});
const roles = () => ({ voter: { count: 2, role: voter }, counter: { count: 1, role: counter } });

export const tooFewVotes = spec(protocol({ name: 'blocked-steps-wrong-step', roles }), {
  about: 'three votes are needed, and two exist',
  properties: [
    eventually(
      'closes',
      each('counter', (c) => !c.open),
      { fairness: weak('deliver') },
    ),
  ],
});
