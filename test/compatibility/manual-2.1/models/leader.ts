import { eachChoice, vocabulary, weak } from 'holds';

const { role, step, send } = vocabulary<{ kind: 'copy' }, 'leader' | 'follower'>();

export const leader = role<'ready'>({
  initial: () => 'ready',
  actions: {
    replicate: (me, { all }) => all('follower').map((to) => step(me, send(to, { kind: 'copy' })).withChoice(to)),
  },
});
export const fairness = weak(eachChoice('replicate'), 'deliver');
