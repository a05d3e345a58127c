// The moments at which a late request on a network begins.
import net from 'node:net';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { ignore, PORT, SERVER } from './support.ts';

const MINUTE = 60_000;

/** A client keeps a token for `kept` minutes, but the server accepts it for only `valid` minutes. */
function tokens(valid: number, kept: number, heartbeat?: number) {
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

test.each([
  ['between two lifetimes', tokens(15, 30), '15 min'],
  ['after all lifetimes', tokens(120, Infinity), '31 days'],
  ['between two lifetimes, beside heartbeats', tokens(25, 30, 5000), '24.5 min'],
])('a request begins %s, also in a replay', async (_, checked, pause) => {
  const { counterexample } = await check(checked);
  expect(counterexample?.text).toContain(`after a pause of ${pause}`);
  const replay = await check(checked, { schedule: counterexample?.trace.schedule ?? [] });
  expect(replay.counterexample?.text).toBe(counterexample?.text);
});

test('a token that is renewed in time holds', async () => {
  expect((await check(tokens(30, 30))).verdict).toBe('HOLDS');
});

test('a pass says that heartbeats have put a lifetime out of reach', async () => {
  const { verdict, reexecution } = await check(tokens(20_000, 30_000, 15_000));
  expect(verdict).toBe('HOLDS');
  expect(reexecution?.caveats.join()).toContain('it was not tried that late');
});
