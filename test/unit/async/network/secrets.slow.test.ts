// Two secrets of equal length must give the same report and the same trace, however the network cuts them.
import { createServer as createWebServer } from 'node:http';
import { connect, createServer, type Socket } from 'node:net';
import { afterEach, assert, expect, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { ignore, PORT, SERVER, sleep } from './support.ts';

/** The second of each pair has other characters to quote or encode. */
const BASE64 = [
  'q3Zk8+Vt1mXw/Jr7Lc2Ya9Hd5Ns0Ub4Ee6Gf3Ti=',
  'Rx7pWm2KdQ9vBn4hZs6yTc8gLj1FuA5oDe3iXk0M',
];
const SHORT = ['Hb5Ne+Uq0yCf/Pa6Mz9G', 'w8JkE2rVxT4sYd7LoQ1i'];
const NON_ASCII = ['qäZk8Vt1mXw日Jr7Lc2Y', 'RöpWm2KdQ9v本Bn4hZs6'];

type Keep = (value: unknown) => void;

interface Case {
  readonly secrets?: readonly string[];
  readonly disconnect?: number;
  /** Listens, and passes on what the node stores. */
  server(keep: Keep): unknown;
  client(secret: string, keep: Keep): unknown;
  isRight(kept: readonly unknown[], secret: string): boolean;
  /** A part of the report. */
  readonly shows: string;
}

const onRead = (read: (bytes: Buffer, keep: Keep, socket: Socket) => void) => (keep: Keep) =>
  createServer((socket) =>
    socket.on('error', ignore).on('data', (bytes) => read(bytes, keep, socket)),
  ).listen(PORT);

const keepingText = onRead((bytes, keep) => keep(String(bytes)));

const onRequest = (keep: Keep) =>
  createWebServer((request, response) => {
    keep([request.url, request.headers.authorization]);
    request.on('data', (chunk) => keep(String(chunk))).on('end', () => response.end());
  }).listen(PORT);

function write(...writes: readonly (string | Buffer)[]): Socket {
  const socket = connect(PORT, SERVER).on('error', ignore);
  return socket.once('connect', () => {
    for (const bytes of writes) socket.write(bytes);
  });
}

const post = (path: string, init: RequestInit) =>
  fetch(`http://${SERVER}:${PORT}${path}`, { method: 'POST', ...init });

const frame = (text: string) =>
  Buffer.concat([Buffer.from([0, Buffer.byteLength(text)]), Buffer.from(text)]);

const atMost = (count: number) => (kept: readonly unknown[]) => kept.length <= count;

const CASES: Readonly<Record<string, Case>> = {
  'a line that is read byte by byte': {
    server: keepingText,
    client: (secret) => write(`AUTH ${secret}\n`),
    isRight: atMost(1),
    shows: '[A, U, T, H, " ", "$WIRE_KEY…", "$WIRE_KEY…", "\\n"]',
  },
  'a write that is nothing but the secret, of which the server drops a prefix': {
    secrets: SHORT,
    server: onRead((bytes, keep) => keep(String(bytes).slice(5))),
    client: (secret) => write(secret),
    isRight: atMost(1),
    shows: '["$WIRE_KEY…", "$WIRE_KEY…"]',
  },
  'a header, a query and a JSON body': {
    server: onRequest,
    client: (secret) =>
      post(`/?a=${encodeURIComponent(secret)}&b=${secret}`, {
        headers: { authorization: `Bearer ${secret}` },
        body: JSON.stringify({ secret }),
      }),
    isRight: atMost(2),
    shows: 'POST /?a=$WIRE_KEY&b=$WIRE_KEY ‹{"secret":"$WIRE_KEY"}›',
  },
  'a form that a break cuts off': {
    disconnect: 1,
    server: onRead((bytes, keep, socket) => {
      socket.once('error', () => keep(String(bytes))).setMaxListeners(0);
    }),
    client: (secret) => write(`${new URLSearchParams({ secret })}\n`),
    isRight: (kept) => kept.every((text) => String(text).endsWith('\n')),
    shows: '"secret=$WIRE_KEY…"',
  },
  'a read that ends inside the next line, whose rest is no JSON': {
    server(keep) {
      let line = '';
      onRead((bytes) => {
        line += bytes;
        if (!line.includes('\n')) return;
        // The bug drops the start of the next line.
        const [first = '', next] = line.split('\n');
        line = next?.endsWith('}') ? next : '';
        keep(JSON.parse(first));
      })(keep);
    },
    client: (secret) => write('{}\n', `{"secret":"${secret}"}\n`),
    isRight: (kept) => kept.length > 0,
    shows: 'Unexpected token: … is not valid JSON',
  },
  'a binary frame that is stored in Buffers': {
    secrets: NON_ASCII,
    server: onRead((bytes, keep) => keep(bytes)),
    client: (secret) => write(frame(secret)),
    isRight: atMost(1),
    shows: '0x0016‹$WIRE_KEY›',
  },
  'a character that is decoded in parts': {
    secrets: NON_ASCII,
    server: keepingText,
    client: (secret) => write(`AUTH ${secret}\n`),
    isRight: (kept, secret) => kept.join('') === `AUTH ${secret}\n`,
    shows: '"$WIRE_KEY…", "$WIRE_KEY…"',
  },
  'two writes, of which the first has only its beginning': {
    server: keepingText,
    async client(secret) {
      const socket = write(`AUTH ${secret.slice(0, 4)}`);
      await sleep(10);
      socket.write(`${secret.slice(4)}\n`);
    },
    isRight: atMost(1),
    shows: 'receives ‹AUTH $WIRE_KEY…› from client',
  },
  'two writes that are split again': {
    server: keepingText,
    client: (secret) => write(`AUTH ${secret.slice(0, 3)}`, `${secret.slice(3)}\n`),
    isRight: atMost(2),
    shows: 'receives ‹$WIRE_KEY…⏎› from client',
  },
  'pieces that the server quotes in its replies': {
    server: onRead((bytes, _, socket) => socket.write(`?${bytes}\n`)),
    client: (secret, keep) => write(secret).on('data', (bytes) => keep(String(bytes))),
    isRight: atMost(1),
    shows: '‹?$WIRE_KEY…⏎›',
  },
  'a write that is abbreviated inside the secret': {
    server: keepingText,
    client: (secret) => write(`${'.'.repeat(51)}${secret}`),
    isRight: atMost(0),
    shows: '.$WI…',
  },
};

function specOf({ server, client, isRight, disconnect = 0 }: Case, secret: string) {
  vi.stubEnv('WIRE_KEY', secret);
  const keeping = () => {
    const kept: unknown[] = [];
    return { kept, keep: (value: unknown) => void kept.push(value) };
  };
  const tasks = {
    server() {
      const { kept, keep } = keeping();
      server(keep);
      return { kept };
    },
    client() {
      const { kept, keep } = keeping();
      return { kept, login: async () => void (await client(secret, keep)) };
    },
  };
  return spec(inEveryOrder({ name: 'wire', network: true, tasks }), {
    about: 'a secret on the wire',
    faults: { disconnect },
    properties: [
      atEnd('it is right', ({ server, client }) =>
        isRight(
          [server, client].flatMap(({ kept = [] }) => kept),
          secret,
        ),
      ),
    ],
  });
}

afterEach(() => void vi.unstubAllEnvs());

test.each(Object.entries(CASES))('%s', async (_, example) => {
  const [secret = '', other = ''] = example.secrets ?? BASE64;
  const { counterexample } = await check(specOf(example, secret));
  const { counterexample: second } = await check(specOf(example, other));
  expect(counterexample?.text.replaceAll(/\s+/g, ' ')).toContain(example.shows);
  expect(second?.text).toBe(counterexample?.text);
  expect(second?.trace).toEqual(counterexample?.trace);
});

test('a trace with a cut secret replays with a value of another length', async () => {
  const [example] = Object.values(CASES);
  assert(example);
  const { counterexample } = await check(specOf(example, 'made-up-key-4711'));
  const schedule = counterexample?.trace.schedule ?? [];
  expect(schedule).toContain('writes:split');
  for (const value of ['another-made-up-key-0815', 'short'])
    expect((await check(specOf(example, value), { schedule })).verdict).toBe('VIOLATED');
});

test('words that resemble a secret stay readable unless the trace cuts it', async () => {
  const example: Case = {
    server: onRead((_, keep, socket) =>
      socket.on('error', () => keep('delivery')).setMaxListeners(0),
    ),
    client: (secret) => write(secret),
    isRight: atMost(0),
    disconnect: 1,
    shows: '',
  };
  const { counterexample } = await check(specOf(example, 'delivery-server'));
  expect(counterexample?.text).toContain('kept [delivery]');
});
