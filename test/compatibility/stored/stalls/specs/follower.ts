import { connect, createServer } from 'node:net';
import { atEnd, inEveryOrder, type Spec, spec } from 'holds';

const parameters = { keepsAlive: true, retriesTimeout: true };

function server() {
  const state = { followers: 0 };
  createServer((socket) => {
    socket.on('error', () => {});
    state.followers++;
  }).listen(3000);
  return state;
}

function client(_: unknown, { keepsAlive, retriesTimeout }: typeof parameters) {
  let gaveUp = false;
  function follow() {
    const socket = connect(3000, 'server.invalid').setKeepAlive(keepsAlive, 30_000);
    socket.on('error', ({ code, syscall }: NodeJS.ErrnoException) => {
      gaveUp = code === 'ETIMEDOUT' && syscall === 'connect' && !retriesTimeout;
    });
    socket.on('close', () => gaveUp || setTimeout(follow, 20_000)).resume();
  }
  follow();
  return { status: () => (gaveUp ? 'gave up' : 'following') };
}

const model = inEveryOrder({
  name: 'follower',
  parameters,
  network: true,
  tasks: { server, client },
});

const PROPERTY = 'a running server has a follower';
const CRASH = { crash: 1, restart: 1 };

export const follower: Spec = spec(model, {
  about: 'a client reconnects when the machine of its server comes back',
  scopes: { 'no deviation': { preemptions: 0 } },
  crashing: ['server'],
  properties: [atEnd(PROPERTY, ({ server }) => server.followers !== 0)],
  variants: {
    reboot: { set: { ...CRASH, keepsAlive: false }, violates: PROPERTY },
    'dead-machine': { set: { ...CRASH, retriesTimeout: false }, violates: PROPERTY },
  },
});
