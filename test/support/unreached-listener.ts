import { once } from 'node:events';
import { createServer } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { afterAll, afterEach, assert, expect } from 'vitest';

/**
 * Opens a listener on the loopback address for requests that Holds must intercept, so that a request that escapes stays on this machine.
 * Each test of the calling file fails if it has connected to the listener.
 * @returns the host and port, as in `127.0.0.1:40000`
 */
export async function unreachedListener(): Promise<string> {
  let connections = 0;
  const server = createServer((socket) => {
    connections++;
    socket.destroy();
  });
  // Holds lets a request through to a server that keeps this process alive.
  await once(server.listen(0, '127.0.0.1'), 'listening');
  server.unref();
  afterEach(async () => {
    // The listener accepts a connection in the next turn of the event loop.
    await setImmediate();
    const received = connections;
    connections = 0;
    expect(received, 'connections that Holds did not intercept').toBe(0);
  });
  afterAll(() => void server.close());
  const address = server.address();
  assert(typeof address === 'object' && address !== null);
  return `${address.address}:${address.port}`;
}
