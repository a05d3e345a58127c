// In the variant, two slow consumers get each other evicted forever.

import { Set } from 'immutable';
import {
  anyStep,
  eventuallyAlways,
  type ProcessId,
  type Rising,
  rising,
  rulebook,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

type Message =
  | { kind: 'join' | 'rejoin' }
  | { kind: 'joined' | 'heartbeat'; generation: Rising<'generation'> };
const { role, protocol, step, send, sendAll, start, stop } = vocabulary<
  Message,
  'broker' | 'consumer',
  'rebalance' | 'beat' | 'batch'
>();
const Gen = rising('generation');
const rules = rulebook({ abortsBatch: () => true });
type B = { generation: Rising<'generation'>; members: Set<ProcessId>; joining: Set<ProcessId> };
const finish = (me: B) =>
  step(
    { generation: me.generation.next, members: me.joining, joining: Set<ProcessId>() },
    stop('rebalance'),
    sendAll(me.joining, { kind: 'joined', generation: me.generation.next }),
  );
const broker = role<B>({
  initial: () => ({ generation: Gen.first, members: Set(), joining: Set() }),
  on: {
    join: (me, { from }) => {
      const next = { ...me, joining: me.joining.add(from) };
      return me.members.isSubset(next.joining)
        ? finish(next)
        : step(next, me.joining.isEmpty() && start('rebalance', 2));
    },
    heartbeat: (me, { from, generation }) =>
      (generation !== me.generation || !me.joining.isEmpty()) &&
      step(me, send(from, { kind: 'rejoin' })),
  },
  timers: { rebalance: finish },
});
type C = { at: 'off' | 'joining' | 'working' | 'draining'; generation: Rising<'generation'> };
const join = (me: C) =>
  step<C>({ ...me, at: 'joining' }, stop('beat'), stop('batch'), send('broker', { kind: 'join' }));
const consumer = role<C>({
  initial: () => ({ at: 'off', generation: Gen.first }),
  actions: { boot: (me) => me.at === 'off' && join(me) },
  on: {
    joined: (_, { generation }) =>
      step({ at: 'working', generation }, start('beat', 1), start('batch', 5)),
    rejoin: (me) =>
      me.at === 'working' &&
      (rules.abortsBatch() ? join(me) : step({ ...me, at: 'draining' }, stop('beat'))),
  },
  timers: {
    beat: (me) =>
      step(me, send('broker', { kind: 'heartbeat', generation: me.generation }), start('beat', 1)),
    batch: (me) => (me.at === 'draining' ? join(me) : step(me, start('batch', 5))),
  },
});

export const consumerGroup = spec(
  protocol({
    name: 'storyboard-skips-eviction',
    rules,
    roles: () => ({ broker: { count: 1, role: broker }, consumer: { count: 2, role: consumer } }),
  }),
  {
    about: 'a consumer group settles',
    synchronous: true,
    network: 'fifo',
    rising: { generation: 3 },
    properties: [
      eventuallyAlways(
        'the group is stable',
        ({ broker }) => broker.every((b) => b.members.size === 2 && b.joining.isEmpty()),
        { fairness: weak(anyStep, 'boot') },
      ),
    ],
    variants: { bug: { set: { abortsBatch: false }, violates: 'the group is stable' } },
  },
);
