import { vocabulary } from 'holds';

type Message = { kind: 'ping' } | { kind: 'pong' };
type RoleName = 'monitor' | 'node';
const { role, protocol, step, send, sendAll, start, stop } = vocabulary<Message, RoleName, 'patience'>();

const monitor = role<'idle' | 'waiting' | 'calm' | 'alarmed'>({
  initial: () => 'idle',
  actions: {
    probe: (at, { all }) =>
      at === 'idle' && step('waiting', sendAll(all('node'), { kind: 'ping' }), start('patience', 2)),
  },
  on: { pong: () => step('calm', stop('patience')) },
  timers: { patience: () => step('alarmed') },
});

const node = role<{ pings: number }>({
  initial: () => ({ pings: 0 }),
  on: { ping: ({ pings }, { from }) => step({ pings: pings + 1 }, send(from, { kind: 'pong' })) },
});

export const ping = protocol({
  name: 'ping',
  roles: () => ({ monitor: { count: 1, role: monitor }, node: { count: 2, symmetric: true, role: node } }),
});
