import { once } from 'node:events';

/** Lets a server listen on a free port of the loopback address, and returns it. @param {import('node:net').Server} server */
export async function listen(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return Number(Object(server.address()).port);
}
