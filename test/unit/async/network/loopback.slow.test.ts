// Compares the in-memory network with loopback sockets. The details of resets are those of Linux.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { freePort } from '../../../support/servers.ts';
import { host, type Log, SCENES, type Scene } from './scenes.ts';
import { listening, outcomesOf, PORT, sleep, specOf } from './support.ts';

/** The events in the usual order. */
async function inMemory({ server, client }: Scene): Promise<string> {
  let logs: Record<'server' | 'client', Log> = { server: [], client: [] };
  const tasks = {
    server() {
      logs = { server: [], client: [] };
      server(logs.server)?.listen(PORT, host);
    },
    client: () => ({ go: () => void client(logs.client, PORT) }),
  };
  const { counterexample } = await check(
    specOf(tasks, () => true),
    { schedule: ['writes:apart'] },
  );
  expect(counterexample?.text).toBeUndefined();
  return JSON.stringify(logs);
}

const webSocketScene: Scene = {
  server: (log) =>
    http.createServer().on('upgrade', ({ headers }, socket) => {
      const key = `${headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`;
      const accept = createHash('sha1').update(key).digest('base64');
      const head = `HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n\r\n`;
      socket.write(`${head}\x81\x02hi`, 'latin1');
      socket.once('data', ({ length }) => log.push(`a frame of ${length} bytes`) && socket.end());
    }),
  client(log, port) {
    const socket = new WebSocket(`ws://${host}:${port}`);
    socket.onmessage = ({ data }) => socket.send(`${log.push(data)}`);
    socket.onclose = ({ code }) => log.push(`close ${code}`);
  },
};

describe.runIf(process.platform === 'linux')('the events equal those of real sockets', () => {
  const scenes = { ...SCENES, ...('WebSocket' in globalThis && { WebSocket: webSocketScene }) };

  // A machine that stalls for longer than a scene's pauses changes its order.
  test.for(Object.entries(scenes))('%s', { retry: 2 }, async ([, scene]) => {
    const expected = await inMemory(scene);
    const logs = { server: [], client: [] };
    const server = scene.server(logs.server)?.listen(0, host);
    const sockets: net.Socket[] = [];
    server?.on('connection', (socket) => sockets.push(socket));
    onTestFinished(() => {
      for (const socket of sockets) socket.destroy();
      server?.close();
    });
    scene.client(logs.client, server ? await listening(server) : await freePort());
    await expect.poll(() => JSON.stringify(logs), { timeout: 5000, interval: 10 }).toBe(expected);
    await sleep(20);
    expect(JSON.stringify(logs)).toBe(expected);
    expect(logs.client.length + logs.server.length).toBeGreaterThan(0);
  });

  test.each([
    ['an idle process', '', 'end close'],
    ['a process with unread data', 'x', 'ECONNRESET close'],
  ])('killing %s is among the outcomes of a crash', async (_, text, events) => {
    const dial = (port: number, log: Log) => {
      const socket = net.connect(port, host).resume();
      for (const name of ['end', 'error', 'close'])
        socket.on(name, (error) => log.push(error?.code ?? name));
      return socket;
    };
    const script = `const server = require('net').createServer({ pauseOnConnect: true }, () => console.log('accepted')).listen(0, '${host}', () => console.log(server.address().port))`;
    const child = spawn(process.execPath, ['-e', script], { env: { NO_COLOR: '1' } });
    onTestFinished(() => void child.kill('SIGKILL'));
    const real: Log = [];
    const socket = dial(Number(String(await once(child.stdout, 'data'))), real);
    await Promise.all([
      once(child.stdout, 'data'),
      new Promise((done) => socket.write(text, done)),
    ]);
    child.kill('SIGKILL');
    await expect.poll(() => real.join(' ')).toBe(events);

    let log: Log = [];
    const tasks = {
      server: () => net.createServer({ pauseOnConnect: true }).listen(PORT),
      client() {
        log = [];
        const socket = dial(PORT, log);
        return { write: () => void socket.write(text) };
      },
    };
    expect(await outcomesOf(tasks, () => log.join(' '), { crash: 1 })).toContain(events);
  });
});
