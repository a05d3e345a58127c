// A lost message leaves the client waiting, but the formula lacks `always`, and its premise is false at the start.

import { formula, spec, vocabulary, weak } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'get' | 'got' }, 'client' | 'server'>();
const client = role<'idle' | 'waiting' | 'served'>({
  initial: () => 'idle',
  actions: { ask: (at) => at === 'idle' && step('waiting', send('server', { kind: 'get' })) },
  on: { got: () => step('served') },
});
const server = role<number>({
  initial: () => 0,
  on: { get: (n, { from }) => step(n + 1, send(from, { kind: 'got' })) },
});
const model = protocol({
  name: 'bare-implication',
  roles: () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } }),
});
export const formulaWithoutAlways = spec(model, {
  about: 'a request is answered',
  faults: { loss: 1 },
  properties: [
    formula(
      'who waits is served',
      ({ implies, eventually }) =>
        implies(
          ({ client }) => client.includes('waiting'),
          eventually(({ client }) => client.includes('served')),
        ),
      { fairness: weak('deliver') },
    ),
  ],
});
