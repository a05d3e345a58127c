// The fix of each bug in `broken.test.ts` holds, and the same failure happens on loopback sockets, behind a proxy that does what the trace says.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import { BUGS, checkBug } from './programs.ts';
import { ignore, listening, outcomesOf, PORT, SERVER, sleep } from './support.ts';

const host = '127.0.0.1';

/** Gets each connection to the proxy, and its connection to the server. */
type Relay = (client: net.Socket, server: net.Socket, index: number) => unknown;

const forward: Relay = (client, server) => client.pipe(server).pipe(client);

/** Collects the client's bytes, and passes them on in pieces that begin at these positions. */
const recut =
  (total: number, ...starts: readonly number[]): Relay =>
  async (client, server) => {
    while (client.readableLength < total) await sleep(5 + Number(client.read(0)));
    const bytes: Buffer = client.read();
    for (const [index, start] of starts.entries()) {
      server.write(bytes.subarray(start, starts[index + 1]));
      await sleep(50);
    }
  };

/** Each does to the bytes what the counterexample of its program says. */
const RELAYS: readonly (readonly [keyof typeof BUGS, Relay])[] = [
  ['splitCharacter', recut(3, 0, 1, 2)],
  ['mergedWrites', recut(4, 0)],
  ['droppedRest', recut(8, 0, 6)],
  [
    'tornLine',
    (client, server) =>
      client.once('data', (bytes) =>
        server.write(bytes.subarray(0, 3), () => setTimeout(() => server.resetAndDestroy(), 50)),
      ),
  ],
  [
    'retriedPayment',
    (client, server, index) =>
      index > 0
        ? forward(client, server, index)
        : client.pipe(server).once('data', () => client.resetAndDestroy()),
  ],
  [
    'silentListener',
    (client, server) =>
      server.once('data', (bytes) => client.write(bytes, () => server.resetAndDestroy())),
  ],
];

describe.each(RELAYS)('%s', (name, relay) => {
  const { program, wrong } = BUGS[name];

  async function onLoopback(through: Relay, expected: string): Promise<void> {
    const instance = program(false);
    const server = instance.server().listen(0, host);
    const port = await listening(server);
    const sockets: net.Socket[] = [];
    const proxy = net.createServer({ noDelay: true }, (client) => {
      const upstream = net.connect({ port, host, noDelay: true });
      const count = sockets.push(client.on('error', ignore), upstream.on('error', ignore));
      through(client, upstream, count / 2 - 1);
    });
    // A later check in this process would take the events of a remaining socket for those of its tasks.
    onTestFinished(async () => {
      instance.stop?.();
      for (const socket of sockets) socket.destroy();
      for (const listener of [server, proxy]) listener.close();
      await sleep(50);
    });
    const request = instance.client(await listening(proxy.listen(0, host)));
    await sleep(100);
    await request();
    await expect.poll(instance.outcome, { timeout: 5000 }).toBe(expected);
    await sleep(150);
    expect(instance.outcome()).toBe(expected);
  }

  test('does no harm after the fix', async () => {
    const { verdict, counterexample } = await checkBug(BUGS[name], true);
    expect(counterexample?.text ?? verdict).toBe('HOLDS');
  });

  test('happens on real sockets', { retry: 2 }, () => onLoopback(relay, wrong));
});

describe('a crash loses a write that has been confirmed to the user', () => {
  test('is found', async () => {
    const seen = { isAnswered: false, copy: '' };
    const store = (socket: net.Socket) =>
      socket.on('error', ignore).on('data', (bytes) => {
        seen.copy += bytes;
      });
    const tasks = {
      server() {
        Object.assign(seen, { isAnswered: false, copy: '' });
        net.createServer(store).listen(PORT);
      },
      primary() {
        const socket = net.connect(PORT, SERVER).on('error', ignore);
        const confirm = () => Object.assign(seen, { isAnswered: true });
        return { put: () => void socket.write('x', confirm) };
      },
    };
    const outcomes = await outcomesOf(tasks, () => `${seen.isAnswered} "${seen.copy}"`, {
      crash: 1,
    });
    expect(outcomes).toContain('true ""');
  });

  // A killed process that has unread data resets the connection, which discards what its buffer still holds.
  test.runIf(process.platform === 'linux')('happens on real sockets', async () => {
    const SIZE = 500_000;
    const server = net.createServer({ pauseOnConnect: true }).listen(0, host);
    onTestFinished(() => void server.close());
    const script = `const socket = require('net').connect(${await listening(server)}, '${host}').pause(); socket.write(Buffer.alloc(${SIZE}), () => console.log('confirmed')); setInterval(() => {}, 1000)`;
    const child = spawn(process.execPath, ['-e', script]);
    onTestFinished(() => void child.kill('SIGKILL'));
    const [[socket]] = await Promise.all([once(server, 'connection'), once(child.stdout, 'data')]);
    await new Promise((done) => socket.on('error', ignore).write('unread', done));
    child.kill('SIGKILL');
    await once(child, 'exit');
    let received = 0;
    socket.on('data', ({ length }: Buffer) => {
      received += length;
    });
    await new Promise((done) => socket.resume().on('close', done));
    expect(received).toBeLessThan(SIZE);
  });
});
