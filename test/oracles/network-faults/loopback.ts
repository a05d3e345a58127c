/** Servers, proxies and child processes on the loopback address, which all end with their test. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import net from 'node:net';
import { createInterface } from 'node:readline';
import { expect, onTestFinished } from 'vitest';
import { ignore, listening, sleep } from '../../unit/async/network/support.ts';

const host = '127.0.0.1';

/** A later check in this process would take the events of a remaining socket for those of its tasks. */
function owned(socket: net.Socket): net.Socket {
  onTestFinished(async () => {
    socket.destroy();
    await sleep(20);
  });
  return socket.on('error', ignore);
}

export const dialPort = (port = 0): net.Socket => owned(net.connect({ port, host, noDelay: true }));

export function serve(server: net.Server): Promise<number> {
  onTestFinished(() => void server.close());
  return listening(server.on('connection', owned).listen(0, host));
}

/** Passes bytes on to a port. After `hold`, it keeps them in both directions until `release`. */
export async function proxyTo(target: number) {
  let held: (() => void)[] | undefined;
  const pass = (from: net.Socket, to: net.Socket) =>
    from.on('data', (bytes) => (held ? held.push(() => to.write(bytes)) : to.write(bytes)));
  const server = net.createServer((near) => {
    const far = dialPort(target);
    pass(near, far);
    pass(far, near);
  });
  return {
    port: await serve(server),
    hold() {
      held = [];
    },
    release() {
      for (const write of held ?? []) write();
      held = undefined;
    },
  };
}

/** Runs a server in a child process. @param server an expression, in which `net` and `note` are defined */
export async function serveInChild(server: string, backlog = 511) {
  const script = `const net = require('net'), note = console.log, server = ${server}; server.listen(0, '${host}', ${backlog}, () => note(String(server.address().port)))`;
  const child = spawn(process.execPath, ['-e', script]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const lines = createInterface(child.stdout);
  const [port] = await once(lines, 'line');
  return { child, lines, port: Number(port) };
}

/** Sends SIGSTOP, and waits until Linux shows the process as stopped. */
export async function stop(child: ChildProcess): Promise<void> {
  child.kill('SIGSTOP');
  const status = () => readFileSync(`/proc/${child.pid}/status`, 'utf8');
  await expect.poll(status, { interval: 5, timeout: 10_000 }).toMatch(/^State:\s+T/m);
}
