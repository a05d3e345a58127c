/** The design of `models/slate.ts` as a state machine, in which a call to the store and the handling of its reply are one step. */

import { Map } from 'immutable';
import { expect, test } from 'vitest';
import { check } from '../../checker/commands/library/check.ts';
import { behaviour, forEach, invariant, spec, system } from '../../checker/index.ts';
import type { ProtocolProcess } from '../../checker/language/model/instance.ts';
import { slate, type Writer } from './models/slate.ts';
import { EMPTY, recoverable } from './models/slate-data.ts';

const size = { writers: 2, compactors: 0, puts: 1, sweeps: 1, timeouts: 0 };
const [server, ...clients] = slate.instantiate(size).processes;

/** Calls a function of a role, whose types an instance has erased. */
const call = (functions: object | undefined, name: string, ...args: readonly unknown[]) =>
  Reflect.get(Object(functions), name)(...args);

const initial = {
  store: EMPTY,
  locals: Map<string, Partial<Writer>>(
    clients.map(({ id, role }) => [`${id}`, call(role, 'initial', { self: id })]),
  ),
};

function stepsOfClient(state: typeof initial, { id, role }: ProtocolProcess) {
  const me = state.locals.get(`${id}`);
  const moved = ({ next }: { next: Partial<Writer> }) => ({
    locals: state.locals.set(`${id}`, next),
  });
  if (!me?.pending)
    return Object.keys(role.actions ?? {})
      .flatMap((name) => call(role.actions, name, me) || [])
      .map(moved);
  const request = { ...me.pending, attempt: me.attempt, from: id };
  const { next: store, sends } = call(server?.role.on, request.kind, state.store, request);
  return { store, ...moved(call(role.on, 'reply', me, sends[0].message)) };
}

const atomic = system({
  name: 'slate-atomic',
  define: () =>
    behaviour(initial, {
      step: forEach([...clients.keys()], (state, index) => stepsOfClient(state, clients[index]!)),
    }),
});

test('SlateDB with atomic calls keeps its writes, in 58,204 states', {
  timeout: 300_000,
}, async () => {
  const atomicSpec = spec(atomic, {
    about: 'each call to the store is one step',
    properties: [
      invariant('acknowledged writes are recoverable', ({ store, locals }) =>
        locals.every(({ acked = '' }) => recoverable(store).includes(acked)),
      ),
    ],
  });
  expect(await check(atomicSpec)).toMatchObject({ verdict: 'HOLDS', states: 58_204 });
});
