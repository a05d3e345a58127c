import http from 'node:http';
import net from 'node:net';
import { describe, expect, test } from 'vitest';
import { shortenerFor } from '../../../../checker/async/network/trace/shortening.ts';
import { WireText } from '../../../../checker/async/network/trace/wire-text.ts';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { checkNodes, ignore, PORT, SERVER, sleep, specOf } from './support.ts';

const withoutLines = (text = '') => text.replaceAll(/[\w./-]*traces\.slow\.test\.ts:\d+/g, 'FILE');

test('a trace has the messages, the fault and the timer that matter, and no heartbeat', async () => {
  const model = inEveryOrder({
    name: 'feed',
    network: true,
    tasks: {
      server() {
        const readers = new Set<net.Socket>();
        net.createServer((socket) => readers.add(socket.on('error', ignore))).listen(PORT);
        const broadcast = (text: string) => void [...readers].map((socket) => socket.write(text));
        setInterval(broadcast, 4000, '.');
        return { publish: () => broadcast('n') };
      },
      client() {
        const got: string[] = [];
        const dial = () => {
          const socket = net.connect(PORT, SERVER).on('error', ignore);
          socket.on('data', (bytes) => String(bytes).includes('n') && got.push('news'));
          socket.on('close', () => setTimeout(dial, 1000));
        };
        dial();
        return { got };
      },
    },
  });
  const { counterexample } = await check(
    spec(model, {
      about: 'a feed without a cursor',
      faults: { disconnect: 1 },
      properties: [atEnd('the news arrive', ({ client }) => client.got?.length === 1)],
    }),
  );
  expect(withoutLines(counterexample?.text)).toMatchInlineSnapshot(`
    "feed: 6 steps
      Times are minutes and seconds since the set-up.

       1  0:00  server  publish begins, returns
       2                the connection between client and server breaks: loses ‹n› to client
       3        client  finds its connection to server reset
       4        server  finds its connection to client reset
       5  0:01  client  a 1 s timer fires (FILE), dials server
       6        client  is connected to server
       …                7 rounds of heartbeats or other timers without effect are not shown

    Violated: the news arrive
      the condition is false with client {got []}
      It still fails 10.5 min after the last request, delay or fault.
    "
  `);
  expect(counterexample?.trace.processes).toEqual(['server', 'client']);
  expect(counterexample?.trace.property.reads).toContain('client.got');
});

test('a trace shows how long a delay lasted, and the timer that closed a socket', async () => {
  let hasGivenUp = false;
  const tasks = {
    server: () =>
      void net.createServer((socket) => socket.on('error', ignore).pipe(socket)).listen(PORT),
    client() {
      hasGivenUp = false;
      const socket = net.connect(PORT, SERVER).on('error', ignore);
      let waited = 0;
      const ask = () => {
        socket.write('ping');
        // Its earlier rounds make it a heartbeat.
        const watchdog = setInterval(() => {
          if (++waited < 3) return;
          hasGivenUp = true;
          clearInterval(watchdog);
          socket.destroy();
          setTimeout(() => net.connect(PORT, SERVER).on('error', ignore), 1000);
        }, 2000);
        socket.once('data', () => clearInterval(watchdog));
      };
      return { ask };
    },
  };
  const { counterexample } = await checkNodes(tasks, () => !hasGivenUp);
  expect(withoutLines(counterexample?.text)).toMatch(
    /a delay of \d.*\n.*a 2 s timer fires \(FILE\), closes its connection to server/,
  );
});

test.each([
  ['a delay', {}],
  ['a partition', { partition: 1, preemptions: 0 }],
])('heartbeats that wait behind %s are not shown', async (_, set) => {
  let hasGivenUp = false;
  const giveUp = () => {
    hasGivenUp = true;
  };
  const tasks = {
    server() {
      hasGivenUp = false;
      const watchdog = setTimeout(giveUp, 25_000);
      const serve = (socket: net.Socket) => socket.on('data', () => watchdog.refresh());
      net.createServer(serve).listen(PORT);
    },
    client() {
      const socket = net.connect(PORT, SERVER);
      setInterval(() => socket.write('.'), 20_000);
      return { write: () => void socket.write('x') };
    },
  };
  const { counterexample } = await checkNodes(tasks, () => !hasGivenUp, set);
  expect(counterexample?.text).toMatch(/a 25 s timer fires.*receives ‹x›.*rounds of heartbeats/s);
  expect(counterexample?.text).not.toContain('‹.›');
  expect(counterexample?.trace.steps.length).toBeLessThan(7);
});

test('the page of --report has the trace and its diagram', async () => {
  const tasks = {
    server: () => void net.createServer((socket) => socket.resume()).listen(PORT),
    client: () => ({ greet: () => void net.connect(PORT, SERVER).write('hello') }),
  };
  const line = ['check', 'nodes', '--report', 'page.html'];
  const { code, files } = await run(line, [specOf(tasks, () => false)]);
  const [text, diagram = ''] = files.get('page.html')?.split('<img') ?? [];
  expect(text).toMatch(/no explorer.*receives ‹hello›/s);
  expect(decodeURIComponent(diagram)).toMatch(/<svg.*‹hello›/s);
  expect(code).toBe(1);
});

test('a failure in the set-up shows the set-up and the cause', async () => {
  const tasks = {
    server: () => sleep(100).then(() => http.createServer().listen(PORT)),
    client: () => fetch(`http://${SERVER}:${PORT}`),
  };
  const { counterexample } = await checkNodes(tasks, () => true);
  expect(withoutLines(counterexample?.text)).toMatchInlineSnapshot(`
    "nodes: 3 steps

       1  server  starts
       2  client  starts, dials server
       3  client  gets ECONNREFUSED from server, throws TypeError('fetch failed')

    Violated: no task has a failed assertion or an unhandled bug
      client throws TypeError: fetch failed
      The cause of "fetch failed" is: connect ECONNREFUSED 127.0.1.1:3000
    "
  `);
});

test('only a counterexample that needs a silent break prints the line against it', async () => {
  let isClosed = false;
  const remedyIf = async (isWrong: () => boolean) => {
    let hasBroken = false;
    const tasks = {
      server: () =>
        net
          .createServer((socket) =>
            socket.on('error', () => {
              hasBroken = true;
            }),
          )
          .listen(PORT),
      client() {
        isClosed = hasBroken = false;
        net.connect(PORT, SERVER).on('error', () => {
          isClosed = true;
        });
        return { idle: ignore };
      },
    };
    const { properties } = await checkNodes(tasks, () => !(hasBroken && isWrong()), {
      disconnect: 1,
    });
    expect(properties[0]?.status).toBe('violated');
    return properties[0]?.remedy;
  };
  expect(await remedyIf(() => !isClosed)).toMatch(
    /step 1.*\n\s*network: \{ silentBreaks: false \}/,
  );
  expect(await remedyIf(() => true)).toBeUndefined();
});

describe('the text of writes', () => {
  const textsOf = (
    writes: readonly string[],
    describe?: (bytes: Uint8Array) => string | undefined,
  ) => {
    const decoder = new WireText(describe);
    return writes.map((write) => decoder.next(Buffer.from(write, 'latin1'))());
  };
  const UPGRADE = 'GET /room?at=2 HTTP/1.1\r\nUpgrade: websocket\r\n\r\n';

  test('HTTP has its first line and its body, without the sizes of chunks', () => {
    const head = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n';
    const post = 'POST /a HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}';
    expect(textsOf([`${head}6\r\nid: 1\n\r\n`, '2\r\n', 'hi\r\n', '0\r\n\r\n', post])).toEqual([
      'HTTP 200 ‹id: 1⏎›',
      'the start of a message',
      '‹hi›',
      'the end of the body',
      'POST /a ‹{}›',
    ]);
  });

  test('WebSocket frames are unmasked', () => {
    // The masked "Hello" of RFC 6455, section 5.7.
    const masked = '\x81\x85\x37\xfa\x21\x3d\x7f\x9f\x4d\x51\x58';
    const long = `\x81\x7e\x01\x00${'x'.repeat(256)}`;
    expect(textsOf([UPGRADE, masked, '\x89\x00', long])).toEqual([
      'WebSocket /room?at=2',
      '‹Hello›',
      'WebSocket ping',
      `‹${'x'.repeat(256)}›`,
    ]);
  });

  test('describe names payloads, and binary data keeps its text', () => {
    const describe = ([first]: Uint8Array) => (first === 1 ? 'one' : undefined);
    expect(textsOf([UPGRADE, '\x82\x01\x01', '\x82\x06\x02\x00text'], describe).slice(1)).toEqual([
      'one',
      '0x0200‹text›',
    ]);
  });

  test('a password is hidden before the text is shortened', () => {
    const [text] = textsOf([`${'x'.repeat(30)} redis://ann:very-long-password@host.invalid`]);
    expect(text).not.toContain('very');
  });
});

describe('a long message', () => {
  const shortened = (...texts: readonly string[]) => texts.map(shortenerFor(texts, ['ann']));
  const append = (commit: number) =>
    `‹${JSON.stringify({ from: 'ann', cluster: 123456789, region: 987654321, kind: 'append', entries: [], commit })}›`;

  test('keeps its kind, and the fields in which it differs from the others', () => {
    expect(shortened(append(1), append(2))).toMatchInlineSnapshot(`
      [
        "‹{from:ann,cluster:123456789,…kind:append,…commit:1}›",
        "‹{from:ann,cluster:123456789,…kind:append,…commit:2}›",
      ]
    `);
  });

  test('keeps a parameter at the end of a URL, and shortens a long id', () => {
    const url = (page: number) => `GET /items?user=ann&session=${'f'.repeat(40)}&page=${page}`;
    expect(shortened(url(1), url(2))).toMatchInlineSnapshot(`
      [
        "GET /items?user=ann&session=fffffffffffffff…page=1",
        "GET /items?user=ann&session=fffffffffffffff…page=2",
      ]
    `);
  });

  test('without fields loses its end, and a short one stays as it is', () => {
    expect(shortened('x'.repeat(99), '‹{"a":1}›')).toEqual([`${'x'.repeat(55)}…`, '‹{"a":1}›']);
  });

  test('shows no part of a secret, wherever that stands', async () => {
    const url = 'redis://ann:very;long&password@host.invalid';
    const send = () => {
      const socket = net.connect(PORT, SERVER);
      for (const padding of [0, 60, 975])
        socket.write(`${'x'.repeat(padding)}, ${url}, ${padding}`);
    };
    const tasks = {
      server: () => void net.createServer((socket) => socket.resume()).listen(PORT),
      client: () => ({ send }),
    };
    const { counterexample } = await checkNodes(tasks, () => false);
    expect(counterexample?.text).toContain('redis://ann');
    expect(JSON.stringify(counterexample)).not.toMatch(/very|long&|password@/);
  });
});
