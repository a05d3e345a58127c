// A chat on ws with a resume cursor, an outbox and a heartbeat. It holds, and each variant breaks it.
import { atEnd, choice, inEveryOrder, spec } from 'holds';
import { WebSocket, WebSocketServer } from 'ws';

function member(name: string, bug: string) {
  const seen: string[] = [];
  const outbox = new Set<string>();
  let socket = dial();
  function dial(): WebSocket {
    const url = `ws://server.invalid:3000/?cursor=${seen.length}`;
    const mine = new WebSocket(url, { handshakeTimeout: 5000 });
    let watchdog: NodeJS.Timeout | undefined;
    const noteLife = () => {
      clearTimeout(watchdog);
      watchdog = setTimeout(() => mine.terminate(), 31_000);
    };
    mine.on('ping', noteLife).on('error', () => {});
    mine.on('open', () => {
      noteLife();
      for (const text of outbox) mine.send(text);
    });
    mine.on('message', (text) => {
      seen.push(`${text}`);
      outbox.delete(`${text}`);
    });
    return mine.on('close', () => {
      clearTimeout(watchdog);
      if (bug === 'drops outbox') outbox.clear();
      setTimeout(() => {
        socket = dial();
      }, 1000);
    });
  }
  const say = () => {
    outbox.add(name);
    if (socket.readyState === WebSocket.OPEN) socket.send(name);
  };
  return { seen, say };
}

function room(bug: string) {
  const log: string[] = [];
  const waiting = new WeakSet<WebSocket>();
  const server = new WebSocketServer({ port: 3000 });
  server.on('connection', (socket, { url = '' }) => {
    for (const text of log.slice(Number(url.split('=')[1]))) socket.send(text);
    socket.on('error', () => {}).on('pong', () => waiting.delete(socket));
    socket.on('message', (data) => {
      if (bug !== 'no dedup' && log.includes(`${data}`)) return;
      log.push(`${data}`);
      for (const client of server.clients) client.send(`${data}`);
    });
  });
  setInterval(() => {
    for (const client of server.clients) {
      if (waiting.has(client)) client.terminate();
      else client.ping();
      waiting.add(client);
    }
  }, 30_000);
  return { log };
}

const chat = inEveryOrder({
  name: 'chat',
  network: true,
  parameters: { bug: choice('none', 'no dedup', 'drops outbox') },
  tasks: {
    server: (_, { bug }) => room(bug),
    ann: (_, { bug }) => member('ann', bug),
    bob: (_, { bug }) => member('bob', bug),
  },
});

const ONCE = 'all see both messages once';

export const chatSpec = spec(chat, {
  about: 'a chat that resumes',
  faults: { disconnect: 1 },
  properties: [
    atEnd(
      ONCE,
      ({ server: { log = [] }, ann, bob }) =>
        log.length === 2 && [ann, bob].every(({ seen }) => `${seen}` === `${log}`),
    ),
  ],
  variants: {
    'no-dedup': { set: { bug: 'no dedup' }, violates: ONCE },
    'drops-outbox': { set: { bug: 'drops outbox' }, violates: ONCE },
  },
});
