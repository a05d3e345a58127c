import type { Duplex } from 'node:stream';

/**
 * Creates the two ends of an in-memory connection, over which a task's HTTP client talks to a fake. The client's end has the methods that
 * HTTP clients expect of a socket.
 */
export function memorySockets() {
  const createEnd = (peer: () => Duplex): Duplex =>
    new (process.getBuiltinModule('node:stream').Duplex)({
      read() {},
      write(chunk, _, done) {
        peer().push(chunk);
        done();
      },
      final(done) {
        peer().push(null);
        done();
      },
    }).once('close', () => peer().push(null));
  const server = createEnd(() => client);
  const stream = createEnd(() => server);
  let timer: NodeJS.Timeout | undefined;
  const returnSelf = (): Duplex => stream;
  const client = Object.assign(stream, {
    setKeepAlive: returnSelf,
    setNoDelay: returnSelf,
    ref: returnSelf,
    unref: returnSelf,
    /** Uses a virtual timer, unlike a real socket. */
    setTimeout(milliseconds: number, listener?: () => void): Duplex {
      clearTimeout(timer);
      if (milliseconds === 0 || stream.destroyed) return stream;
      timer = setTimeout(() => stream.emit('timeout'), milliseconds);
      return listener ? stream.once('timeout', listener) : stream;
    },
  });
  stream.once('close', () => clearTimeout(timer));
  return { client, server };
}
