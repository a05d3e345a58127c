// A node that waits for a snapshot becomes a candidate and rejects the snapshot, so it never catches up. The state space is infinite.
// The original model has a livelock too, because the spec lacks `synchronous: true`.

import { each, eventually, rulebook, spec, vocabulary, weak } from '../../../../checker/index.ts';

type Message =
  | { kind: 'beat' }
  | { kind: 'behind' }
  | { kind: 'chunk'; n: number }
  | { kind: 'got'; n: number }
  | { kind: 'refused' };
const { role, protocol, step, send, start } = vocabulary<
  Message,
  'leader' | 'node',
  'beat' | 'election'
>();
const rules = rulebook({ stepsBack: () => true });

const leader = role<{ sending: boolean }>({
  initial: () => step({ sending: false }, start('beat', 1)),
  timers: {
    beat: (me) => step(me, start('beat', 1), !me.sending && send('node', { kind: 'beat' })),
  },
  on: {
    behind: (me) => !me.sending && step({ sending: true }, send('node', { kind: 'chunk', n: 1 })),
    got: (me, { n }) =>
      n === 2 ? step({ sending: false }) : step(me, send('node', { kind: 'chunk', n: n + 1 })),
    refused: () => step({ sending: false }),
  },
});
type Node = { is: 'follower' | 'candidate'; status: 'behind' | 'waiting' | 'current' };
const node = role<Node>({
  initial: () => step({ is: 'follower', status: 'behind' }, start('election', 3)),
  timers: { election: (me) => step({ ...me, is: 'candidate' }, start('election', 3)) },
  actions: {
    campaign: (me) =>
      me.is === 'candidate' &&
      (me.status !== 'waiting' || rules.stepsBack()) &&
      step({ ...me, is: 'follower' }),
  },
  on: {
    beat: (me) =>
      me.status === 'waiting'
        ? step(me, send('leader', { kind: 'behind' }))
        : step(
            { ...me, is: 'follower' },
            start('election', 3),
            me.status === 'behind' && send('leader', { kind: 'behind' }),
          ),
    chunk: (me, { n }) =>
      me.is === 'candidate'
        ? step(me, send('leader', { kind: 'refused' }))
        : step(
            { ...me, status: n === 2 ? 'current' : 'waiting' },
            send('leader', { kind: 'got', n }),
          ),
  },
});
const model = protocol({
  name: 'livelock-variant',
  rules,
  roles: () => ({ leader: { count: 1, role: leader }, node: { count: 1, role: node } }),
});

export const snapshotCandidate = spec(model, {
  about: 'a lagging node installs a snapshot',
  properties: [
    eventually(
      'it catches up',
      each('node', (n) => n.status === 'current'),
      { fairness: weak('deliver', 'campaign', 'tick', 'timer beat', 'timer election') },
    ),
  ],
  variants: { bug: { set: { stepsBack: false }, violates: 'it catches up' } },
});
