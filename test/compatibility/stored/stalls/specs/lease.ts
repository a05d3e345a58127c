import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { inEveryOrder, invariant, type Spec, spec } from 'holds';

function server() {
  const state = { isLeased: false, lateWrites: 0 };
  createServer((socket) => {
    const lines = createInterface(socket).on('error', () => socket.destroy());
    lines.on('line', (line) => {
      if (line === 'acquire') {
        state.isLeased = true;
        setTimeout(() => {
          state.isLeased = false;
        }, 60_000);
        socket.write('granted\n');
      } else if (!state.isLeased) state.lateWrites++;
    });
  }).listen(3000);
  return state;
}

function client() {
  const socket = connect(3000, 'server.invalid').on('error', () => {});
  return {
    async save() {
      socket.write('acquire\n');
      await once(socket, 'data');
      socket.write('write\n');
    },
  };
}

const model = inEveryOrder({ name: 'lease', network: true, tasks: { server, client } });

const PROPERTY = 'each write has a lease';

export const lease: Spec = spec(model, {
  about: 'a write arrives after its lease has expired',
  scopes: { 'no deviation': { preemptions: 0 } },
  pausing: ['client'],
  properties: [invariant(PROPERTY, ({ server }) => !server.lateWrites)],
  variants: {
    partition: { set: { partition: 1 }, violates: PROPERTY },
    pause: { set: { pause: 1 }, violates: PROPERTY },
  },
});
