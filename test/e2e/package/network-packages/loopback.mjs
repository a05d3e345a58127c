import { once } from 'node:events';
import { connect, createServer } from 'node:net';

/** Lets a server listen on a free port of the loopback address, and returns it. @param {import('node:net').Server} server */
export async function listen(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return Number(Object(server.address()).port);
}

/**
 * Starts a proxy to a port of the loopback address.
 * @param {number} target
 * @returns the proxy's port, and the two sockets of each connection: `near` is the client's side
 */
export async function proxyTo(target) {
  /** @type {{ near: import('node:net').Socket, far: import('node:net').Socket }[]} */
  const connections = [];
  const proxy = createServer((near) => {
    const far = connect(target, '127.0.0.1');
    for (const socket of [near, far]) socket.on('error', () => socket.destroy());
    near.pipe(far).pipe(near);
    connections.push({ near, far });
  });
  return { port: await listen(proxy), connections };
}
