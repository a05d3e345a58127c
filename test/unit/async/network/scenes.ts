// Small programs whose events must be the same on loopback sockets and on the in-memory network.
import { AsyncLocalStorage } from 'node:async_hooks';
import type { EventEmitter } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { ignore, sleep } from './support.ts';

export type Log = string[];

export interface Scene {
  /** Undefined if nothing listens. */
  server(log: Log): net.Server | undefined;
  client(log: Log, port: number): unknown;
}

export const host = '127.0.0.1';
const EVENTS = ['connect', 'ready', 'data', 'end', 'finish', 'error', 'timeout', 'close'];
const LARGE = 20_000_000;

/** How the bytes are cut into reads is up to the operating system, so adjacent reads are joined. */
function watch<Emitter extends EventEmitter>(log: Log, emitter: Emitter, events = EVENTS) {
  for (const name of events)
    emitter.on(name, (value) => {
      if (name === 'data' && log.at(-1)?.startsWith('data ')) log.push(`${log.pop()}${value}`);
      else log.push(`${name} ${value?.syscall ?? ''}${value?.code ?? value ?? ''}`.trim());
    });
  return emitter;
}

type Handler = (socket: net.Socket, log: Log, port: number) => unknown;

const tcp = (
  serve: Handler,
  dial: Handler,
  options: net.ServerOpts = {},
  events = EVENTS,
): Scene => ({
  server: (log) => net.createServer(options, (socket) => serve(watch(log, socket, events), log, 0)),
  client: (log, port) => dial(watch(log, net.connect(port, host), events), log, port),
});

/** Without a listener for `data`, a socket reads nothing. */
const unread = (serve: Handler, dial: Handler) => tcp(serve, dial, {}, ['end', 'error', 'close']);

const web = (serve: http.RequestListener): Scene => ({
  server: () => http.createServer(serve),
  client(log, port) {
    const request = http.get({ port, host, agent: false }, (response) =>
      watch(log, response, ['data', 'end', 'aborted', 'error', 'close']),
    );
    watch(log, request, ['finish', 'error', 'close']);
  },
});

const fetching = (
  serve: http.RequestListener | undefined,
  init = (): RequestInit => ({}),
): Scene => ({
  server: () => serve && http.createServer(serve),
  async client(log, port) {
    try {
      const response = await fetch(`http://${host}:${port}/path?query`, init());
      log.push(`${response.status} ${response.headers.get('x-id')}`, await response.text());
    } catch (error) {
      const { name, message, cause } = Object(error);
      log.push(`${name}: ${message} ${cause?.code}`);
    }
  },
});

/** A client that stalls in the middle of a request. */
const stalling = (options: http.ServerOptions, text: string): Scene => ({
  server: () =>
    http.createServer({ ...options, connectionsCheckingInterval: 50 }, (request) =>
      request.resume(),
    ),
  client(log, port) {
    const socket = watch(log, net.connect(port, host), ['end', 'close']);
    socket.once('data', (bytes) => log.push(String(bytes).slice(0, 12))).write(text);
  },
});

const later = (act: () => unknown, wait = 100) => setTimeout(act, wait);

/** The client writes and closes in one turn, and the server first asks for its address when it reads. */
const lastWords = (close: 'resetAndDestroy' | 'destroy') =>
  tcp(
    (socket, log) =>
      socket.on('error', ignore).on('data', () => log.push(typeof socket.remoteAddress)),
    (socket) => later(() => socket.write('x') && socket[close]()),
    {},
    [],
  );

function countBytes(socket: net.Socket, log: Log): void {
  let [total, largest] = [0, 0];
  socket.on('data', ({ length }) => {
    total += length;
    largest = Math.max(largest, length);
  });
  socket.on('close', () =>
    log.push(total === LARGE ? 'all' : 'a part', `at most 64 KiB: ${largest <= 65_536}`),
  );
}

const countConnections = (log: Log) =>
  http.createServer((_, response) => response.end('ok')).on('connection', () => log.push('new'));

export const SCENES: Readonly<Record<string, Scene>> = {
  'an echo and an end': tcp(
    (socket) => socket.on('data', (bytes) => socket.write(bytes)),
    (socket) => socket.on('data', () => socket.end()).write('x'),
  ),
  'an end before the connection': tcp(ignore, (socket) => socket.end('x')),
  'the server speaks first': tcp((socket) => socket.end('hi'), ignore),
  'a reply on a half-open connection': tcp(
    (socket) => socket.on('end', () => later(() => socket.end('late'))),
    (socket) => socket.end('x'),
    { allowHalfOpen: true },
  ),
  destroy: tcp((socket) => later(() => socket.destroy()), ignore),
  'destroy with an error': tcp(ignore, (socket) =>
    later(() => socket.destroy(Object.assign(new Error(), { code: 'MINE' }))),
  ),
  'a reset by the server': tcp((socket) => later(() => socket.resetAndDestroy()), ignore),
  'a reset by the client': tcp(ignore, (socket) => later(() => socket.resetAndDestroy())),
  'a reset erases the address, even in front of unread data': lastWords('resetAndDestroy'),
  'an end keeps the address': lastWords('destroy'),
  'closing with unread data is a reset': tcp(
    (socket) => later(() => socket.destroy()),
    (socket) => socket.write('x'),
    { pauseOnConnect: true },
  ),
  'a write after the end': tcp(
    (socket) => socket.end(),
    (socket) => socket.on('end', () => setImmediate(() => socket.write('x'))),
  ),
  'two writes to a closed peer': tcp(
    (socket) => socket.on('end', () => socket.write('1', () => later(() => socket.write('2')))),
    (socket) => later(() => socket.destroy()),
    { allowHalfOpen: true },
  ),
  'an idle timeout': tcp(ignore, (socket) => socket.setTimeout(100, () => socket.end())),
  'close follows the immediates': tcp(
    (socket) => later(() => socket.write('x')),
    (socket, log) =>
      socket.on('data', () => {
        socket.destroy();
        process.nextTick(() => log.push('tick'));
        setImmediate(() => log.push('first') && setImmediate(() => log.push('second')));
      }),
  ),
  'destroy inside an immediate': tcp(ignore, (socket, log) =>
    later(() => setImmediate(() => socket.destroy() && setImmediate(() => log.push('immediate')))),
  ),
  'the callback of a write': tcp(
    (socket) => socket.on('data', () => socket.end()),
    (socket, log) =>
      socket.on('connect', () => {
        socket.write('x', () => log.push('written'));
        process.nextTick(() => log.push('tick'));
        setImmediate(() => log.push('immediate'));
      }),
  ),
  'corked writes in several encodings': tcp(ignore, (socket) => {
    socket.cork();
    socket.write('6869', 'hex');
    socket.write(Buffer.from('!'));
    socket.end('é');
  }),
  'a refused connection': {
    server: () => undefined,
    client: (log, port) =>
      watch(log, net.connect(port, host)).write('x', (error) => log.push(Object(error).code)),
  },
  'a socket that connects again': tcp(
    (socket) => socket.end('hi'),
    (socket, _, port) => socket.once('close', () => later(() => socket.connect(port, host))),
  ),
  'the option signal': {
    server: (log) => net.createServer((socket) => watch(log, socket)),
    client: (log, port) =>
      watch(log, net.connect({ port, host, signal: AbortSignal.timeout(200) })),
  },
  'the option onread': {
    server: () => net.createServer((socket) => socket.end('hello')),
    client(log, port) {
      let text = '';
      const callback = (length: number, bytes: Uint8Array) => {
        text += Buffer.from(bytes.subarray(0, length));
        return true;
      };
      const onread = { buffer: Buffer.alloc(2), callback };
      net.connect({ port, host, onread }).on('close', () => log.push(text));
    },
  },
  'the option lookup': {
    server: () => net.createServer((socket) => socket.end('hello')),
    client(log, port) {
      const lookup: net.LookupFunction = (_, { all }, done) =>
        done(null, all ? [{ address: host, family: 4 }] : host, 4);
      watch(log, net.connect({ port, host: 'other.invalid', lookup }));
    },
  },
  maxConnections: {
    server(log) {
      const server = net
        .createServer(() => log.push('accepted'))
        .on('drop', () => log.push('drop'));
      return Object.assign(server, { maxConnections: 1 });
    },
    client: (log, port) =>
      net.connect(port, host, () => later(() => watch(log, net.connect(port, host)))),
  },
  'a large write and an end': unread(countBytes, (socket, log) =>
    socket.resume().end(Buffer.alloc(LARGE), () => log.push('written')),
  ),
  'a large write and destroy': unread(countBytes, (socket) =>
    socket.on('connect', () => {
      socket.write(Buffer.alloc(LARGE));
      socket.destroy();
    }),
  ),
  'a large write waits for its reader': unread(
    (socket) => later(() => socket.resume(), 400),
    (socket, log) =>
      socket.resume().on('connect', () => {
        socket.write(Buffer.alloc(LARGE));
        later(() => log.push(`waiting: ${socket.writableLength > 0}`));
        socket.on('drain', () => log.push('drain') && socket.end());
      }),
  ),
  'a reset fails a write that waits': unread(
    (socket) => later(() => socket.destroy()),
    (socket, log) =>
      socket
        .removeAllListeners('error')
        .on('error', () => log.push('error'))
        .write(Buffer.alloc(LARGE)),
  ),
  'a socket keeps its async context': {
    server: () => net.createServer((socket) => socket.end('hi')),
    client(log, port) {
      const storage = new AsyncLocalStorage<string>();
      storage.run('mine', () =>
        net.connect(port, host).once('data', () => log.push(`${storage.getStore()}`)),
      );
    },
  },
  'an HTTP response': web((_, response) => response.end('hello')),
  'an HTTP server hangs up': web((request) => request.socket.destroy()),
  'an HTTP response is cut short': web((request, response) => {
    response.write('part');
    later(() => request.socket.destroy());
  }),
  headersTimeout: stalling({ headersTimeout: 100 }, 'GET / HTTP/1.1\r\n'),
  requestTimeout: stalling(
    { headersTimeout: 100, requestTimeout: 200 },
    'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nx',
  ),
  'an agent reuses its connection': {
    server: countConnections,
    async client(log, port) {
      const agent = new http.Agent({ keepAlive: true });
      for (const _ of [1, 2]) {
        const request = http.get({ port, host, agent });
        await new Promise((done) => request.on('response', (it) => it.resume().on('end', done)));
        log.push(`reused: ${request.reusedSocket}`);
        await sleep(20);
      }
    },
  },
  'fetch reuses its connection': {
    server: countConnections,
    async client(log, port) {
      for (const _ of [1, 2]) {
        log.push(await (await fetch(`http://${host}:${port}`)).text());
        await sleep(50);
      }
    },
  },
  'fetch posts': fetching(
    async (request, response) => {
      const { method, url, headers } = request;
      const body = Buffer.concat(await request.toArray());
      response.setHeader('x-id', '7').end(`${method} ${url} ${headers['content-length']} ${body}`);
    },
    () => ({ method: 'POST', body: 'text' }),
  ),
  'fetch is refused': fetching(undefined),
  'fetch gets an end': fetching((request) => request.socket.end()),
  'fetch gets a reset': fetching((request) => request.socket.resetAndDestroy()),
  'fetch gets half a body': fetching((request, response) => {
    response.write('part');
    later(() => request.socket.end());
  }),
  'fetch times out': fetching(ignore, () => ({ signal: AbortSignal.timeout(100) })),
};
