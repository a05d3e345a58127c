/** Programs that each fail under one fault. They run unchanged in memory and on loopback sockets. */

import { once } from 'node:events';
import net from 'node:net';
import { ignore, sleep } from '../../unit/async/network/support.ts';

export type Dial = (host: string) => net.Socket;

/** Stores a version, and confirms it. The fix ignores an older one. */
export function cache(seen: { stored: number }, isFixed: boolean): net.Server {
  return net.createServer((socket) =>
    socket.on('error', ignore).on('data', (versions) => {
      for (const version of versions) if (!isFixed || version > seen.stored) seen.stored = version;
      socket.write('k');
    }),
  );
}

export const relay = (dial: Dial): net.Server =>
  net.createServer((socket) => socket.on('error', ignore).pipe(dial('cache')).pipe(socket));

/** Returns a request that writes the next version through the relay. After a timeout, it turns to the cache itself for good. */
export function writer(seen: { confirmed: number }, dial: Dial): () => Promise<void> {
  const routes = [dial('relay'), dial('cache')];
  return async () => {
    const version = seen.confirmed + 1;
    for (let [route] = routes; route; [route] = routes) {
      route.write(Buffer.of(version));
      if (await Promise.race([once(route, 'data').catch(ignore), sleep(500)])) {
        seen.confirmed = version;
        return;
      }
      routes.shift();
    }
  };
}

/**
 * Evicts a member that has been silent for a second. A child process runs the source of this
 * function, so it uses nothing but its arguments.
 */
export function registry(
  { createServer }: Pick<typeof net, 'createServer'>,
  note: (event: string) => void,
): net.Server {
  return createServer((socket) => {
    let timer: NodeJS.Timeout | undefined;
    socket.on('error', () => {});
    socket.on('data', (bytes) => {
      clearTimeout(timer);
      note(`${bytes}`);
      if (`${bytes}` === 'join') timer = setTimeout(note, 1000, 'evicted');
      socket.write('k');
    });
  });
}

/** Returns a request that joins the registry, leaves it at once, and opens a second connection. */
export function member(dial: Dial, note: (event: string) => void, onJoined = async () => {}) {
  return async (): Promise<void> => {
    const socket = dial('registry');
    socket.write('join');
    await once(socket, 'data');
    await onJoined();
    socket.write('leave');
    dial('registry').on('connect', () => note('connected'));
  };
}

/** Sends heartbeats to the primary, and turns to the backup when that connection fails. The fix also does so when they get no answer. */
export function failOver(seen: { host: string }, dial: Dial, isFixed: boolean): () => void {
  let stop = ignore;
  const use = (host: string) => {
    const socket = dial(host);
    const beat = setInterval(() => socket.write('ping'), 1000);
    const silence = setTimeout(() => isFixed && socket.destroy(), 2500);
    const onClose = () => {
      stop();
      if (host === 'primary') use('backup');
    };
    stop = () => {
      clearInterval(beat);
      clearTimeout(silence);
      socket.off('close', onClose).destroy();
    };
    seen.host = host;
    socket.on('data', () => silence.refresh()).on('close', onClose);
  };
  use('primary');
  return () => stop();
}

export const echo = (): net.Server =>
  net.createServer((socket) => socket.on('error', ignore).pipe(socket));
