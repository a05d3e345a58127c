// No byte of a check may reach a real socket. Each attempt aims at a listener of this file on the loopback address.
import { createSocket } from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import https from 'node:https';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setImmediate as nextTurn } from 'node:timers/promises';
import tls from 'node:tls';
import { gzip, gzipSync } from 'node:zlib';
import { afterAll, afterEach, describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, redis, spec } from '../../../../checker/index.ts';
import { checkNodes, ignore, listening, outcomesOf, SERVER } from './support.ts';

const host = '127.0.0.1';
const received: string[] = [];
const note = (socket: net.Socket) => {
  received.push('a connection');
  socket.on('error', ignore).on('data', (bytes) => received.push(String(bytes)));
};
const listener = net.createServer(note).listen(0, host);
const port = await listening(listener);
const name = `holds-seal-${process.pid}`;
const path = process.platform === 'win32' ? `\\\\.\\pipe\\${name}` : join(tmpdir(), name);
const unixListener = net.createServer(note).listen(path);
const udpListener = createSocket('udp4', () => received.push('a datagram')).bind(0, host);
await once(udpListener, 'listening');
const udpPort = udpListener.address().port;
const opened = net.connect(port, host);
await Promise.all([once(opened, 'connect'), once(listener, 'connection')]);
received.length = 0;

afterEach(async () => {
  for (const _ of [1, 2, 3]) await nextTurn();
  expect(received.splice(0)).toEqual([]);
});
afterAll(() => {
  opened.destroy();
  for (const server of [listener, unixListener, udpListener]) server.close();
});

const server = () => http.createServer((_, response) => response.end('hello')).listen(port, host);

const attempt = (act: () => unknown) =>
  checkNodes({ server, client: () => ({ act }) }, () => true, { preemptions: 0 });

const get = (url: string) =>
  new Promise((resolve) =>
    http.get(url, async (response) => resolve(await text(response))).on('error', resolve),
  );

describe('a node gets the requests for the port of a real listener', () => {
  test.each([
    ['node:http, by name', () => get(`http://${SERVER}:${port}`)],
    ['node:http, by address', () => get(`http://${host}:${port}`)],
    ['fetch', async () => (await fetch(`http://localhost:${port}`)).text()],
  ])('%s', async (_, load) => {
    let body = '';
    const client = () => ({
      async act() {
        body = String(await load());
      },
    });
    expect(await outcomesOf({ server, client }, () => body)).toEqual(['hello']);
  });

  test('and the connection is refused if no node listens there', async () => {
    let code = '';
    const client = () => ({
      async act() {
        code = Object(await get(`http://${host}:${port}`)).code;
      },
    });
    const other = () =>
      net.createServer((socket) => socket.resume()).listen(1, () => net.connect(1));
    expect(await outcomesOf({ client, other }, () => code)).toEqual(['ECONNREFUSED']);
  });
});

const resolver = new dns.promises.Resolver({ timeout: 100, tries: 1 });
resolver.setServers([`${host}:${udpPort}`]);

const OTHER_HOST =
  /client connects to other\.invalid, which names none of the tasks: server, client/;
const TLS = /uses TLS.*Use http:\/\/, ws:\/\/ or plain TCP/;
const REAL_SOCKET = /a socket that no task has opened.*freshModules/;
const secure = { port, host, rejectUnauthorized: false };

test.each<[string, () => unknown, RegExp]>([
  ['another host', () => void net.connect(port, 'other.invalid'), OTHER_HOST],
  ['another host in node:http', () => get(`http://other.invalid:${port}`), OTHER_HOST],
  ['another host in fetch', () => fetch(`http://other.invalid:${port}`).catch(ignore), OTHER_HOST],
  [
    'a listener on another host',
    () => void net.createServer().listen(1, 'other.invalid'),
    /listens on other/,
  ],
  ['TLS', () => void tls.connect(secure), TLS],
  ['TLS on a socket', () => void tls.connect({ socket: net.connect(port, host) }), TLS],
  ['node:https', () => void https.get(secure).on('error', ignore), TLS],
  ['fetch with https', () => fetch(`https://${host}:${port}`).catch(ignore), TLS],
  ['a TLS server', () => void tls.createServer().listen(0, host), TLS],
  ['a lookup', () => dns.promises.lookup('localhost'), /uses DNS.*Pass the name of a task/],
  ['a reverse lookup', () => dns.promises.lookupService(host, port), /uses DNS/],
  ['a DNS query', () => resolver.resolve4(SERVER), /uses DNS/],
  ['UDP', () => createSocket('udp4').send('x', udpPort, host), /uses UDP.*Use TCP/],
  ['a Unix socket', () => void net.connect(path), /a Unix socket.*Use a TCP port/],
  ['a Unix listener', () => void net.createServer().listen(`${path}-2`), /a Unix socket/],
  [
    'HTTP/2',
    () => void http2.connect(`http://${host}:${port}`).on('error', ignore),
    /HTTP\/2.*HTTP\/1\.1/,
  ],
  [
    'compression',
    () => gzip('x', ignore),
    /compression in another thread.*perMessageDeflate: false/,
  ],
  ['localPort', () => void net.connect({ port, host, localPort: 1234 }), /the option localPort/],
  [
    'ipv6Only',
    () => void net.createServer().listen({ port: 1, ipv6Only: true }),
    /option ipv6Only/,
  ],
  ['a write to an open socket', () => opened.write('x'), REAL_SOCKET],
  ['the end of an open socket', () => void opened.end('x'), REAL_SOCKET],
])('%s is rejected, even if the code catches the error', async (_, act, message) => {
  await expect(attempt(() => (async () => act())().catch(ignore))).rejects.toThrow(message);
});

test('a server may look up localhost before it listens', async () => {
  let found = '';
  const lookUp = () =>
    dns.lookup('localhost', (_, address) => {
      found = address;
      server();
    });
  const client = () => ({ act: () => get(`http://${SERVER}:${port}`) });
  expect(await outcomesOf({ server: lookUp, client }, () => found)).toEqual([host]);
});

test('synchronous compression works', async () => {
  expect(
    (await attempt(() => get(`http://${SERVER}:${port}/${gzipSync('x').length}`))).verdict,
  ).toBe('HOLDS');
});

test('a property has no network', async () => {
  const client = () => ({ act: () => get(`http://${SERVER}:${port}`) });
  const connects = () => Boolean(net.connect(port, host));
  await expect(checkNodes({ server, client }, connects)).rejects.toThrow(
    /a socket in a fake or a property/,
  );
});

test('a world with a real server is rejected before anything connects', async () => {
  const world = () => ({ cache: redis(`redis://${host}:${port}`) });
  const model = inEveryOrder({ name: 'both', network: true, world, tasks: { server } });
  const checked = check(spec(model, { about: 'both', properties: [atEnd('true', () => true)] }));
  await expect(checked).rejects.toThrow(/a network cannot have real servers.*live fakes/);
});

test('real sockets work again after a check', async () => {
  await attempt(() => get(`http://${SERVER}:${port}`));
  net.connect(port, host).end('x');
  await expect.poll(() => received).toEqual(['a connection', 'x']);
  received.length = 0;
});

test('other code in the process keeps its sockets during a check, even if a task has thrown before', async () => {
  const throwInTick = () =>
    process.nextTick(() => {
      throw new Error('unhandled');
    });
  expect((await attempt(throwInTick)).verdict).toBe('VIOLATED');
  const echo = net.createServer((socket) => socket.pipe(socket)).listen(0, host);
  const bystander = net.connect(await listening(echo), host);
  let echoes = 0;
  bystander.on('data', () => bystander.write(`${++echoes}`)).write('0');
  const client = () => {
    const socket = net.connect(port, SERVER).on('error', ignore);
    return { send: () => void socket.write('x') };
  };
  const seen = await outcomesOf({ server, client }, () => echoes, { disconnect: 1 }).finally(() => {
    bystander.removeAllListeners('data').end();
    echo.close();
  });
  expect(seen.length).toBeGreaterThan(1);
});
