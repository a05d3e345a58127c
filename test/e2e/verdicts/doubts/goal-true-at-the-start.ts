// A lost message leaves the branch prepared, but the goal of `eventually` is true at the start.

import { each, eventually, spec, vocabulary, weak } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'prepared' | 'commit' | 'ping' },
  'branch' | 'coordinator'
>();
const branch = role<'active' | 'prepared' | 'committed'>({
  initial: () => 'active',
  actions: {
    prepare: (at) => at === 'active' && step('prepared', send('coordinator', { kind: 'prepared' })),
  },
  on: { commit: () => step('committed'), ping: () => false },
});
const coordinator = role<boolean>({
  initial: () => false,
  actions: { ping: (decided) => !decided && step(decided, send('branch', { kind: 'ping' })) },
  on: { prepared: (_, { from }) => step(true, send(from, { kind: 'commit' })) },
});
const roles = () => ({
  branch: { count: 1, role: branch },
  coordinator: { count: 1, role: coordinator },
});

export const goalTrueAtTheStart = spec(protocol({ name: 'stays-prepared', roles }), {
  about: 'a prepared branch is finished',
  faults: { loss: 1 },
  properties: [
    eventually(
      'no branch stays prepared',
      each('branch', (at) => at !== 'prepared'),
      { fairness: weak('deliver') },
    ),
  ],
});
