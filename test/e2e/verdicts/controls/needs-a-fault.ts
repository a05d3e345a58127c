// A correct counter whose only messages, and the trigger of whose leadsTo, follow a restart.

import { each, invariant, leadsTo, spec, vocabulary, weak } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'hello' | 'welcome' },
  'worker' | 'boss'
>();
const worker = role({
  initial: () => ({ done: 0, joining: false }),
  durable: ['done'],
  recover: (me) => step({ ...me, joining: true }, send('boss', { kind: 'hello' })),
  actions: { work: (me) => !me.joining && me.done < 2 && step({ ...me, done: me.done + 1 }) },
  on: { welcome: (me) => step({ ...me, joining: false }) },
});
const boss = role({
  initial: () => 0,
  durable: 'everything',
  on: { hello: (n, { from }) => step(n + 1, send(from, { kind: 'welcome' })) },
});
const model = protocol({
  name: 'rejoin',
  roles: () => ({ worker: { count: 1, role: worker }, boss: { count: 1, role: boss } }),
});

export const needsAFault = spec(model, {
  about: 'a worker rejoins',
  faults: { crash: 1, restart: 1 },
  properties: [
    invariant(
      'at most two jobs',
      each('worker', ({ done }) => done <= 2),
    ),
    leadsTo(
      'it rejoins',
      each('worker', ({ joining }) => joining),
      each('worker', ({ joining }) => !joining),
      { fairness: weak('deliver') },
    ),
  ],
});
