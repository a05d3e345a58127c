// Two specs in which a handler with branches never runs.

import { each, invariant, spec, vocabulary } from '../../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'add' }, 'used' | 'idle'>();
const counter = (sends: boolean) =>
  role<number>({
    initial: () => (sends ? step(0, send('used', { kind: 'add' })) : step(0)),
    on: { add: (count) => step(count + 1) },
  });
const idle = role({
  initial: () => 0,
  on: { add: (count) => (count < 2 ? step(count + 1) : step(0)) },
});

const specOf = (name: string, sends: boolean) =>
  spec(
    protocol({
      name,
      roles: () => ({ used: { count: 1, role: counter(sends) }, idle: { count: 1, role: idle } }),
    }),
    {
      about: 'counters',
      properties: [
        invariant(
          'small',
          each('used', (count) => count < 2),
        ),
      ],
    },
  );

export const silent = specOf('silent', false);
export const oneSided = specOf('one-sided', true);
