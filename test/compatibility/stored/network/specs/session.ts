import { connect, createServer } from 'node:net';
import { atEnd, inEveryOrder, type Spec, spec } from 'holds';

const model = inEveryOrder({
  name: 'session',
  parameters: { closesIdle: false },
  network: true,
  tasks: {
    server(_, { closesIdle }) {
      const received = { text: '' };
      createServer((socket) => {
        if (closesIdle) socket.setTimeout(900_000, () => socket.destroy());
        socket.on('error', () => {});
        socket.on('data', (data) => {
          received.text += data;
        });
      }).listen(3000);
      return { received };
    },
    client() {
      const socket = connect(3000, 'server.invalid').on('error', () => {});
      return { greet: () => void socket.write('hello') };
    },
  },
});

const PROPERTY = 'the greeting arrives';

export const session: Spec = spec(model, {
  about: 'a request begins after the server has closed an idle connection',
  properties: [atEnd(PROPERTY, ({ server }) => server.received?.text === 'hello')],
  variants: { 'late-request': { set: { closesIdle: true }, violates: PROPERTY } },
});
