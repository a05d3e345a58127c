import type { Duplex } from 'node:stream';

/**
 * Creates the two ends of an in-memory connection, over which a task's HTTP client talks to a fake. The client's end has the methods that
 * HTTP clients expect of a socket.
 */
export function memorySockets() {
  const endFacing = (other: () => Duplex): Duplex =>
    new (process.getBuiltinModule('node:stream').Duplex)({
      read() {},
      write(chunk, _, done) {
        other().push(chunk);
        done();
      },
      final(done) {
        other().push(null);
        done();
      },
    }).once('close', () => other().push(null));
  const server = endFacing(() => client);
  const stream = endFacing(() => server);
  let timer: NodeJS.Timeout | undefined;
  const same = (): Duplex => stream;
  const client = Object.assign(stream, {
    setKeepAlive: same,
    setNoDelay: same,
    ref: same,
    unref: same,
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
