import net from 'node:net';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { ignore, PORT, SERVER } from './support.ts';

const MINUTE = 60_000;

/** A client keeps a token for `kept` minutes, but the server accepts it for only `valid` minutes. */
export function tokens(valid: number, kept: number, heartbeat?: number) {
  const model = inEveryOrder({
    name: 'tokens',
    network: true,
    tasks: {
      server() {
        let issuedAt = 0;
        const serve = (socket: net.Socket) =>
          socket.on('error', ignore).on('data', (bytes) => {
            if (bytes.includes('L')) issuedAt = Date.now();
            if (bytes.includes('R') && Date.now() - issuedAt >= valid * MINUTE) socket.write('401');
          });
        net.createServer(serve).listen(PORT);
      },
      client() {
        const seen = { isRefused: false };
        const socket = net.connect(PORT, SERVER).on('error', ignore);
        socket.on('data', () => (seen.isRefused = true));
        if (heartbeat) setInterval(() => socket.write('.'), heartbeat);
        let renewAt = 0;
        const read = () => {
          const isNew = Date.now() >= renewAt;
          if (isNew) renewAt = Date.now() + kept * MINUTE;
          socket.write(isNew ? 'LR' : 'R');
        };
        return { seen, first: read, second: read };
      },
    },
  });
  return spec(model, {
    about: 'a token',
    properties: [atEnd('no 401', ({ client }) => !client.seen?.isRefused)],
  });
}
