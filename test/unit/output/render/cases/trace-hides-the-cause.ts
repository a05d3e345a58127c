import {
  invariant,
  type ProcessId,
  type Spec,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'ask' | 'vote' },
  'voter' | 'candidate'
>();
const voter = role<{ phase: 'idle' | 'busy'; votedFor: ProcessId | null }>({
  initial: () => ({ phase: 'idle', votedFor: null }),
  actions: { rest: (me) => me.phase === 'busy' && step({ phase: 'idle', votedFor: null }) },
  on: {
    ask: (me, { from }) =>
      me.votedFor === null && step({ phase: 'busy', votedFor: from }, send(from, { kind: 'vote' })),
  },
});
const candidate = role<{ leads: boolean }>({
  initial: () => step({ leads: false }, send('voter', { kind: 'ask' })),
  on: { vote: () => step({ leads: true }) },
});
const roles = () => ({
  voter: { count: 1, role: voter },
  candidate: { count: 2, role: candidate },
});
export const forgetful: Spec = spec(protocol({ name: 'forgetful', roles }), {
  about: 'a voter wrongly clears its vote when it changes phase',
  properties: [
    invariant('at most one leader', ({ candidate }) => candidate.count(({ leads }) => leads) <= 1),
  ],
});
