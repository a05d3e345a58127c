import { anyStep, choice, eventually, some, spec, vocabulary, weak } from 'holds';

const { role, protocol, step, sendAll, start } = vocabulary<
  { kind: 'claim' },
  'node',
  'backoff' | 'listen'
>();

const node = (timeouts: 'different' | 'equal' | 'any') =>
  role<'waiting' | 'claiming' | 'collided' | 'leader'>({
    initial: () => step('waiting', start('backoff', 1)),
    on: { claim: (at) => at === 'claiming' && step('collided') },
    timers: {
      backoff: (_, { peers }) =>
        step('claiming', sendAll(peers, { kind: 'claim' }), start('listen', 1)),
      listen: (at, { self, all }) => {
        if (at === 'claiming') return step('leader');
        const draws = { different: [self === all('node')[0] ? 1 : 3], equal: [1], any: [1, 3] };
        return draws[timeouts].map((ticks) => step('waiting', start('backoff', ticks)));
      },
    },
  });

const model = protocol({
  name: 'backoff',
  parameters: { timeouts: choice('different', 'equal', 'any') },
  roles: ({ timeouts }) => ({ node: { count: 2, role: node(timeouts) } }),
});

export const backoff = spec(model, {
  about: 'two nodes back off after a collision',
  synchronous: true,
  properties: [
    eventually(
      'one wins',
      some('node', (at) => at === 'leader'),
      { fairness: weak(anyStep) },
    ),
  ],
});
