import { connect, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { atEnd, inEveryOrder, type Spec, spec } from 'holds';

const parameters = { resumes: true, keepsAlive: true, buffersLines: true };
type Parameters = typeof parameters;

function server(_: unknown, { resumes }: Parameters) {
  const log: string[] = [];
  let reader: Socket | undefined;
  let cursor = 0;
  const flush = () => {
    while (reader?.writable && cursor < log.length) reader.write(`${log[cursor++]}\n`);
  };
  createServer((socket) => {
    const lines = createInterface(socket).on('error', () => socket.destroy());
    lines.on('line', (count) => {
      reader = socket;
      if (resumes) cursor = Number(count);
      flush();
    });
  }).listen(3000);
  const publish = (item: string) => () => {
    log.push(item);
    flush();
  };
  return { log, rain: publish('rain'), sun: publish('sun') };
}

function client(_: unknown, { keepsAlive, buffersLines }: Parameters) {
  const items: string[] = [];
  function follow() {
    const socket = connect(3000, 'server.invalid').setKeepAlive(keepsAlive, 30_000);
    socket.on('close', () => setTimeout(follow, 1000)).on('error', () => {});
    socket.write(`${items.length}\n`);
    let rest = '';
    socket.on('data', (data) => {
      const lines = `${rest}${data}`.split('\n');
      if (buffersLines) rest = lines.pop() ?? '';
      items.push(...lines.filter((line) => line !== ''));
    });
  }
  follow();
  return { items };
}

const model = inEveryOrder({ name: 'feed', parameters, network: true, tasks: { server, client } });

const PROPERTY = 'the client has the whole log';

export const feed: Spec = spec(model, {
  about: 'a feed that resumes after a broken connection',
  faults: { disconnect: 1 },
  properties: [atEnd(PROPERTY, ({ server, client }) => `${client.items}` === `${server.log}`)],
  variants: {
    'lost-write': { set: { resumes: false }, violates: PROPERTY },
    'silent-break': { set: { keepsAlive: false }, violates: PROPERTY },
    'split-write': { set: { buffersLines: false, disconnect: 0 }, violates: PROPERTY },
  },
});
