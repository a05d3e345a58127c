// The store loses a write. Its answer undefined leaves the read pending, and a pending call fits any history.

import { calls, linearizable, register, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'put' } | { kind: 'get' } | { kind: 'done' } | { kind: 'got'; value: number | undefined },
  'client' | 'store'
>();

const client = role<{ at: number; value: number | undefined }>({
  initial: () => ({ at: 0, value: 0 }),
  actions: {
    put: (me) => me.at === 0 && step({ ...me, at: 1 }, send('store', { kind: 'put' })),
    get: (me) => me.at === 2 && step({ ...me, at: 3 }, send('store', { kind: 'get' })),
  },
  on: {
    done: (me) => step({ ...me, at: 2 }),
    got: (me, { value }) => step({ ...me, at: 4, value }),
  },
});
// The store acknowledges the write, but loses it.
const store = role({
  initial: () => 0,
  on: {
    put: () => step(1, send('client', { kind: 'done' })),
    get: () => step(2, send('client', { kind: 'got', value: undefined })),
  },
});
const model = calls(
  protocol({
    name: 'lost-write',
    roles: () => ({ client: { count: 1, role: client }, store: { count: 1, role: store } }),
  }),
  {
    object: register(0),
    clients: {
      client: {
        invoked: (before, after) =>
          after.at !== before?.at &&
          (after.at === 1 ? { kind: 'write', value: 1 } : after.at === 3 && { kind: 'read' }),
        answered: (before, after) =>
          after.at === before?.at
            ? undefined
            : after.at === 2
              ? 'ok'
              : after.at === 4
                ? after.value
                : undefined,
      },
    },
  },
);

export const callLeftPending = spec(model, {
  about: 'lost write',
  properties: [linearizable('it is a register', model)],
});
