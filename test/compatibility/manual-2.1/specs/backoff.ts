import { anyStep, eventually, integer, randomTicks, some, spec, vocabulary, weak } from 'holds';

const { role, protocol, step, sendAll, start } = vocabulary<
  { kind: 'claim' },
  'node',
  'backoff' | 'listen'
>();

const node = (longest: number) =>
  role<'waiting' | 'claiming' | 'collided' | 'leader'>({
    initial: () => step('waiting', start('backoff', 1)),
    on: { claim: (at) => at === 'claiming' && step('collided') },
    timers: {
      backoff: (_, { peers }) =>
        step('claiming', sendAll(peers, { kind: 'claim' }), start('listen', 1)),
      listen: (at) =>
        at === 'claiming'
          ? step('leader')
          : step('waiting', start('backoff', randomTicks(1, longest))),
    },
  });

const model = protocol({
  name: 'backoff',
  parameters: { longest: integer(3, { from: 1, to: 9 }) },
  roles: ({ longest }) => ({ node: { count: 2, role: node(longest) } }),
});

export const backoff = spec(model, {
  about: 'two nodes back off after a collision',
  synchronous: true,
  properties: [
    eventually(
      'one wins',
      some('node', (at) => at === 'leader'),
      { fairness: weak(anyStep), probability: 1 },
    ),
  ],
});
