// A correct retry counter whose type invariant states its real range, beside a smaller bound.

import { atMost, each, invariant, reachable, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'put' | 'ok' }, 'client' | 'store'>();
const client = role({
  initial: () => ({ tries: 0, done: false }),
  actions: {
    attempt: (me) =>
      !me.done && step({ ...me, tries: me.tries + 1 }, send('store', { kind: 'put' })),
  },
  on: { ok: (me) => step({ ...me, done: true }) },
});
const store = role({
  initial: () => false,
  on: { put: (_, { from }) => step(true, send(from, { kind: 'ok' })) },
});
const model = protocol({
  name: 'retry',
  roles: () => ({ client: { count: 1, role: client }, store: { count: 1, role: store } }),
});

export const typeInvariant = spec(model, {
  about: 'an acknowledged write is stored',
  faults: { loss: 1 },
  bounds: { maxTries: atMost(3, 'client', ({ tries }) => tries) },
  properties: [
    invariant(
      'types',
      each('client', ({ tries }) => Number.isInteger(tries) && tries >= 0),
    ),
    invariant('done means stored', ({ client, store }) => !client.first()!.done || store.first()!),
    reachable('done', ({ client }) => client.first()!.done),
  ],
});
