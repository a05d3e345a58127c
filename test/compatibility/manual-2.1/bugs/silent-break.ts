import { connect, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { atEnd, inEveryOrder, spec } from 'holds';

function serve(log: string[]) {
  let reader: Socket | undefined;
  let cursor = 0;
  const flush = () => {
    while (reader?.writable && cursor < log.length) reader.write(`${log[cursor++]}\n`);
  };
  createServer((socket) => {
    createInterface(socket).on('error', () => socket.destroy()).on('line', (line) => {
      reader = socket;
      cursor = Number(line.split(' ')[1]);
      flush();
    });
  }).listen(3000);
  return (item: string) => {
    log.push(item);
    flush();
  };
}

function follow(items: string[]) {
  const socket = connect(3000, 'server.invalid');
  socket.on('close', () => setTimeout(follow, 1000, items)).write(`resume ${items.length}\n`);
  createInterface(socket).on('error', () => socket.destroy()).on('line', (item) => items.push(item));
}

const feed = inEveryOrder({
  name: 'silent-break',
  network: true,
  tasks: {
    server() {
      const log: string[] = [];
      const publish = serve(log);
      return { log, rain: () => publish('rain'), sun: () => publish('sun') };
    },
    client() {
      const items: string[] = [];
      follow(items);
      return { items };
    },
  },
});

export const feedSpec = spec(feed, {
  about: 'a feed that resumes after a broken connection',
  faults: { disconnect: 1 },
  properties: [
    atEnd('the client has the whole log', ({ server, client }) => `${client.items}` === `${server.log}`),
  ],
});
