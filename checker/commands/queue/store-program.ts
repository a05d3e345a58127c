/** Stores a command's program in Redis, which may refuse it because of its size. */

import type { Redis } from 'ioredis';
import { thrownMessage } from '../../language/errors.ts';

/** A restart of the server costs one connection. After this many, the program itself must be the cause. */
const MAX_LOST_CONNECTIONS = 3;

/**
 * Redis refuses a large value by closing the connection while the client still writes, so its error reply is usually lost. The client then
 * reconnects and sends the value again, and each successful connection resets its count of retries.
 * @param expiry in seconds
 * @throws Error if the server refuses it. The client may still be repeating the command, so disconnect it.
 */
export function storeProgram(
  redis: Redis,
  key: string,
  script: string,
  expiry: number,
): Promise<unknown> {
  const megabytes = Math.ceil(Buffer.byteLength(script) / 2 ** 20);
  const refusal = `it closes the connection when it receives the program, which takes up to ${megabytes} MB. Raise the server's proto-max-bulk-len and client-query-buffer-limit, and any limit of a proxy, above that.`;
  return new Promise((resolve, reject) => {
    let lostConnections = 0;
    const onReconnect = () => {
      if (++lostConnections === MAX_LOST_CONNECTIONS) reject(new Error(refusal));
    };
    redis
      .on('ready', onReconnect)
      .set(key, script, 'EX', expiry)
      .then(resolve, (error) =>
        reject(/invalid bulk length/.test(thrownMessage(error)) ? new Error(refusal) : error),
      )
      .finally(() => redis.off('ready', onReconnect));
  });
}
