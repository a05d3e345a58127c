import { invariant, noTwo, reachable, some, spec, vocabulary } from '../../../../checker/index.ts';

/** Like the `merge` of lodash, it is not in strict mode, so a write to a frozen object throws nothing. */
const sloppyMerge = new Function(
  'target',
  'source',
  `for (const name in source)
     if (typeof source[name] === 'object') for (const key in source[name]) target[name][key] = source[name][key];
     else target[name] = source[name];
   return target;`,
);
const merge = <Data>(target: Data, source: Partial<Data>): Data => sloppyMerge(target, source);

const { role, protocol, step, send } = vocabulary<
  { kind: 'acquire' | 'granted' },
  'client' | 'server'
>();

const client = role<'idle' | 'waiting' | 'inside'>({
  initial: () => 'idle',
  actions: { ask: (at) => at === 'idle' && step('waiting', send('server', { kind: 'acquire' })) },
  on: { granted: () => step('inside') },
});
// The bug: the lock expires without telling its holder. The copy is shallow, so merge writes into the frozen `lock`.
const server = role({
  initial: () => ({ lock: { isHeld: false }, expiries: 0 }),
  on: {
    acquire: (me, { from }) =>
      !me.lock.isHeld && step({ ...me, lock: { isHeld: true } }, send(from, { kind: 'granted' })),
  },
  actions: {
    expire: (me) =>
      me.lock.isHeld &&
      me.expiries < 1 &&
      step(merge({ ...me }, { lock: { isHeld: false }, expiries: 1 })),
  },
});
const roles = () => ({ client: { count: 2, role: client }, server: { count: 1, role: server } });

export const silentWrite = spec(protocol({ name: 'silent-write', roles }), {
  about: 'a lock that expires',
  properties: [
    invariant('mutual exclusion', ({ client }) => noTwo(client, (at) => at === 'inside')),
    reachable(
      'a lock expires',
      some('server', ({ expiries }) => expiries > 0),
    ),
  ],
});
