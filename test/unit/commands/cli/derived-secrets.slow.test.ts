// The password of a URL and the Base64 of a key: two secrets of equal length must give the same output and the same files.
import { connect, createServer } from 'node:net';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { atEnd, inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { noteVariable } from '../../../../checker/language/values/secrets.ts';
import { run } from './fake-io.ts';

const ignore = () => {};
const base64 = (text: string) => Buffer.from(text).toString('base64');
const urlWith = (password: string) => `redis://default:${password}@cache.invalid:6379`;

class Bank {
  charges: string[] = [];
  async fetch(_url: string, { headers }: { headers: { authorization: string } }) {
    this.charges.push(headers.authorization);
    return { ok: true };
  }
}

/** A payment that is retried, whose header a snapshotted fake stores. */
function payment(authorization: string) {
  const charge = () => fetch('https://bank.test/c', { method: 'POST', headers: { authorization } });
  const model = inEveryOrder({
    name: 'leak',
    world: { bank: new Bank() },
    replaces: { bank: globalThis },
    tasks: { pay: async () => (await charge().catch(charge)).ok },
  });
  return spec(model, {
    about: 'a retried payment',
    faults: { loss: 1 },
    properties: [invariant('once', ({ bank }) => bank.charges.length <= 1)],
  });
}

/** Unchanged ioredis, which authenticates again when it resends a command. */
function counter(url: string) {
  const model = inEveryOrder({
    name: 'leak',
    network: true,
    tasks: {
      cache() {
        const state = { count: 0 };
        createServer((socket) =>
          socket.on('error', ignore).on('data', (data) => {
            for (const command of `${data}`.split(/^\*/m).slice(1))
              socket.write(/incr/i.test(command) ? `:${++state.count}\r\n` : '+OK\r\n');
          }),
        ).listen(6379);
        return { state };
      },
      client() {
        const redis = new Redis(url, {
          enableReadyCheck: false,
          protocol: 2,
          disableClientInfo: true,
        });
        redis.on('error', ignore);
        return { add: () => redis.incr('count') };
      },
    },
  });
  return spec(model, {
    about: 'a client that resends a command',
    faults: { disconnect: 1 },
    properties: [invariant('once', ({ cache }) => (cache.state?.count ?? 0) <= 1)],
  });
}

/** A server that stores each read, and fails once the network splits the line. */
function login(line: string) {
  const model = inEveryOrder({
    name: 'leak',
    network: true,
    tasks: {
      server() {
        const reads: string[] = [];
        createServer((socket) => socket.on('data', (data) => reads.push(`${data}`))).listen(80);
        return { reads };
      },
      client: () => ({ send: () => void connect(80, 'server.invalid').write(`AUTH ${line}\n`) }),
    },
  });
  return spec(model, {
    about: 'a login',
    properties: [atEnd('once', ({ server }) => (server.reads?.length ?? 0) <= 1)],
  });
}

type Program = (value: string) => ReturnType<typeof payment | typeof counter | typeof login>;

const MEASUREMENT = /[\d.,]+ (m?s|[kM]B|bytes|\w+\/s)\b/g;
const TRACE = 'counterexamples/leak/once.json';

async function resultOf(program: Program, name: string, value: string) {
  noteVariable(name, value);
  const files = new Map<string, string>();
  const { code, out } = await run(['check', 'leak'], [program(value)], { files });
  return { code, text: out.replaceAll(MEASUREMENT, ''), files };
}

const KEYS = ['sk_q3Zk8Vt1mXwJr7Lc2Ya9Hd', 'Rx7pW?2KdQ~vBn>hZs6yTc8gM'];
const urls = (...passwords: readonly string[]) => passwords.map(urlWith);

test.each<[string, Program, readonly string[], string]>([
  ['Basic authentication', (key) => payment(`Basic ${base64(`${key}:`)}`), KEYS, "Basic $SECRET'"],
  ['Base64 that is read byte by byte', (key) => login(base64(`a:${key}!`)), KEYS, '"$SECRET…"'],
  [
    'the AUTH of ioredis',
    counter,
    urls('Zq7madeUpPassw0rd', 'k2WbN5xTe8HjLm4Cv'),
    '$SECRET.password',
  ],
  [
    'a short password that is read byte by byte',
    (url) => login(decodeURIComponent(new URL(url).password)),
    urls('x7%40Kq2', 'B3%2Fmw9'),
    '$SECRET.password',
  ],
])('nothing depends on a secret in %s', async (_, program, [one = '', other = ''], shown) => {
  const first = await resultOf(program, 'SECRET', one);
  expect(first.text).toContain(shown);
  expect([first.code, first.files.has(TRACE)]).toEqual([1, true]);
  expect(await resultOf(program, 'SECRET', other)).toEqual(first);
});

test.each<[string, Program, string, string]>([
  ['key', (key) => payment(base64(`api:${key}`)), 'Jc6PfVr1zDgQb7Na0H', 'x9KmF3sWyU5tZe8MpR2j'],
  ['password', (url) => payment(new URL(url).password), urlWith('Yd7LoQ1iHb'), urlWith('tiger')],
])('a trace replays with a %s of another length', async (_, program, saved, other) => {
  const { files } = await resultOf(program, 'REPLAYED', saved);
  expect(files.get(TRACE)).toContain('$REPLAYED');
  noteVariable('REPLAYED', other);
  expect(await run(['replay', TRACE], [program(other)], { files })).toMatchObject({ code: 0 });
});
