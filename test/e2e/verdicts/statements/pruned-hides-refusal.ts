/** A broken rule makes a voter do nothing, until a bound prunes the execution. */

import {
  anyStep,
  atMost,
  each,
  eventually,
  rulebook,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

const { role, protocol, step, send, start, stop } = vocabulary<
  { kind: 'ask' | 'vote' },
  'candidate' | 'voter',
  'election'
>();
const rules = rulebook({ mayVote: () => true });
const candidate = role({
  initial: () => ({ term: 0, leads: false }),
  initialTimers: { election: 1 },
  timers: {
    election: (me) =>
      step({ ...me, term: me.term + 1 }, send('voter', { kind: 'ask' }), start('election', 1)),
  },
  on: { vote: (me) => step({ ...me, leads: true }, stop('election')) },
});
const voter = role({
  initial: () => 'learner',
  on: { ask: (me, { from }) => rules.mayVote() && step(me, send(from, { kind: 'vote' })) },
});
const roles = () => ({
  candidate: { count: 1, role: candidate },
  voter: { count: 1, role: voter },
});
export const refusingVoter = spec(protocol({ name: 'pruned-hides-refusal', rules, roles }), {
  about: 'a candidate asks until it wins',
  synchronous: true,
  bounds: { term: atMost(4, 'candidate', ({ term }) => term) },
  properties: [
    eventually(
      'it leads',
      each('candidate', ({ leads }) => leads),
      { fairness: weak(anyStep) },
    ),
  ],
  variants: { bug: { set: { mayVote: false }, violates: 'it leads' } },
});
