// With connection state recovery, a client that resumes its session must get each event once.
import { createServer } from 'node:http';
import { atEnd, choice, inEveryOrder, spec } from 'holds';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';

const chat = inEveryOrder({
  name: 'socket-io',
  network: true,
  parameters: { middleware: choice('none', 'async') },
  tasks: {
    server(_, { middleware }) {
      const connectionStateRecovery = { skipMiddlewares: middleware === 'none' };
      const sockets = new Server(createServer().listen(3000), { connectionStateRecovery });
      if (middleware === 'async') sockets.use((_, next) => void setTimeout(next, 50));
      // Recovery needs one event first.
      sockets.on('connection', (socket) => socket.recovered || socket.emit('welcome'));
      return { announce: () => void sockets.emit('news', 'a') };
    },
    client() {
      const got: string[] = [];
      const seen = { got, sessions: 0 };
      const socket = io('http://server.invalid:3000', { transports: ['websocket'] });
      socket.on('connect', () => socket.recovered || seen.sessions++);
      socket.on('news', (text) => seen.got.push(text));
      return seen;
    },
  },
});

export const socketIo = spec(chat, {
  about: 'socket.io with connection state recovery',
  faults: { disconnect: 1 },
  properties: [
    atEnd(
      'a recovered client has no event twice',
      ({ client }) => client.sessions !== 1 || Number(client.got?.length) <= 1,
    ),
    atEnd(
      'a recovered client has every event',
      ({ client }) => client.sessions !== 1 || Number(client.got?.length) >= 1,
    ),
  ],
});
