// A correct register whose writes are never acknowledged, by design. Its reads are answered.

import { calls, linearizable, register, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'put' } | { kind: 'get' } | { kind: 'got'; value: number },
  'writer' | 'reader' | 'store'
>();
const writer = role({
  initial: () => false,
  actions: { put: (sent) => !sent && step(true, send('store', { kind: 'put' })) },
});
const reader = role({
  initial: () => ({ at: 0, value: 0 }),
  actions: {
    get: (me) =>
      me.at % 2 === 0 &&
      me.at < 4 &&
      step({ ...me, at: me.at + 1 }, send('store', { kind: 'get' })),
  },
  on: { got: (me, { value }) => step({ at: me.at + 1, value }) },
});
const store = role({
  initial: () => 0,
  on: {
    put: () => step(1),
    get: (value, { from }) => step(value, send(from, { kind: 'got', value })),
  },
});
const model = calls(
  protocol({
    name: 'quiet-writes',
    roles: () => ({
      writer: { count: 1, role: writer },
      reader: { count: 1, role: reader },
      store: { count: 1, role: store },
    }),
  }),
  {
    object: register(0),
    clients: {
      writer: {
        invoked: (before, after) => after && !before && { kind: 'write', value: 1 },
        answered: () => undefined,
      },
      reader: {
        invoked: (before, after) =>
          after.at !== before?.at && after.at % 2 === 1 && { kind: 'read' },
        answered: (before, after) =>
          after.at !== before.at && after.at % 2 === 0 ? after.value : undefined,
      },
    },
  },
);

export const writeWithoutReply = spec(model, {
  about: 'a register',
  properties: [linearizable('it is a register', model)],
});
