// From version 24 on, Node.js keeps the async context of a `nextTick` callback that throws, and gives it to the sockets that it accepts
// later. Other tests throw there in a task, which would then seem to own the sockets of this one, so it needs a process of its own.
import net from 'node:net';
import { expect, test } from 'vitest';
import { ignore, listening, outcomesOf, PORT, SERVER } from './support.ts';

const host = '127.0.0.1';

const server = () => net.createServer((socket) => socket.on('error', ignore)).listen(PORT);
function client() {
  const socket = net.connect(PORT, SERVER).on('error', ignore);
  return { send: () => void socket.write('x') };
}

test('other code in the process keeps its sockets during a check', async () => {
  const echo = net.createServer((socket) => socket.pipe(socket)).listen(0, host);
  const bystander = net.connect(await listening(echo), host);
  let echoes = 0;
  bystander.on('data', () => bystander.write(`${++echoes}`)).write('0');
  const seen = await outcomesOf({ server, client }, () => echoes, { disconnect: 1 }).finally(() => {
    bystander.removeAllListeners('data').end();
    echo.close();
  });
  expect(seen.length).toBeGreaterThan(1);
});
