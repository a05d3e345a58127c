// The orders, faults and waits that the search explores on a network, and those that it leaves out.
import { randomBytes, randomFillSync } from 'node:crypto';
import http from 'node:http';
import net from 'node:net';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { checkNodes, ignore, outcomesOf, PORT, SERVER, sleep, specOf } from './support.ts';

let log: string[] = [];
const logged = () => log.join('');

/** A server that logs each character that it reads. */
const recorder =
  (onConnection: (socket: net.Socket) => unknown = ignore) =>
  () => {
    log = [];
    const serve = (socket: net.Socket) =>
      onConnection(socket.on('error', ignore).on('data', (bytes) => log.push(...String(bytes))));
    return net.createServer(serve).listen(PORT);
  };

const dial = (options: Partial<net.TcpNetConnectOpts> = {}) =>
  net
    .connect({ port: PORT, host: SERVER, ...options })
    .on('error', ignore)
    .resume();

const sender = (text: string) => () => {
  const socket = dial();
  return { send: () => void socket.write(text) };
};

describe('orders', () => {
  test('the requests of different nodes come in any order, without a preemption', async () => {
    const tasks = { server: recorder(), a: sender('a'), b: sender('b'), c: sender('c') };
    const outcomes = await outcomesOf(tasks, logged, { preemptions: 0 });
    expect(outcomes.toSorted()).toEqual(['abc', 'acb', 'bac', 'bca', 'cab', 'cba']);
  });

  test('a request waits for idleness and for its turn, unless a preemption is spent', async () => {
    const client = () => {
      const socket = dial();
      const first = () => void setTimeout(() => socket.write('1'), 1000);
      return { first, second: () => void socket.write('2') };
    };
    const tasks = { server: recorder(), client };
    expect(await outcomesOf(tasks, logged, { preemptions: 0 })).toEqual(['12']);
    expect(await outcomesOf(tasks, logged)).toEqual(['12', '21']);
  });

  test('the writes of consecutive requests merge by default', async () => {
    let longest = 0;
    const server = recorder((socket) => {
      longest = 0;
      socket.on('data', ({ length }) => {
        longest = Math.max(longest, length);
      });
    });
    const client = () => {
      const socket = dial();
      return { a: () => void socket.write('a'), b: () => void socket.write('b') };
    };
    expect(await outcomesOf({ server, client }, () => longest)).toEqual(['1', '2']);
  });

  test('with enough preemptions, the orders are exactly those that keep each connection in order', async () => {
    const shuffles = (queues: readonly string[]): readonly string[] =>
      queues.every((queue) => queue === '')
        ? ['']
        : queues.flatMap((queue, index) =>
            queue === ''
              ? []
              : shuffles(queues.with(index, queue.slice(1))).map((rest) => queue[0] + rest),
          );
    // Each write goes over one of three connections.
    const programs = fc.array(fc.nat(2), { minLength: 2, maxLength: 4 });
    const property = fc.asyncProperty(programs, async (writes) => {
      const client = () => {
        const sockets = [dial(), dial(), dial()];
        return { send: () => void writes.map((to, index) => sockets[to]?.write(`${index}`)) };
      };
      const queues = [0, 1, 2].map((one) =>
        writes.flatMap((to, index) => (to === one ? index : [])).join(''),
      );
      const outcomes = await outcomesOf({ server: recorder(), client }, logged, { preemptions: 3 });
      expect(outcomes.toSorted()).toEqual(shuffles(queues).toSorted());
    });
    await fc.assert(property, { numRuns: 4 });
  });
});

describe('time and chance', () => {
  test('a delayed message arrives between any two timers of its receiver', async () => {
    const server = recorder((socket) => socket.on('data', () => socket.write('r')));
    const client = () => {
      const socket = dial().on('data', () => log.push('r'));
      const send = () => {
        socket.write('s');
        for (const wait of [1000, 60_000]) setTimeout(() => log.push('t'), wait);
      };
      return { send };
    };
    const outcomes = await outcomesOf({ server, client }, logged, { settle: 100_000 });
    expect(outcomes).toEqual(expect.arrayContaining(['srtt', 'strt', 'sttr', 'ttsr']));
  });

  test('a request may come after a lifetime in memory has ended', async () => {
    const client = () => {
      const [socket, start] = [dial(), Date.now()];
      return { send: () => void socket.write(Date.now() - start > 900_000 ? 'late' : 'soon') };
    };
    expect(await outcomesOf({ server: recorder(), client }, logged)).toEqual(['soon', 'late']);
  });

  test('a random number may be extreme', async () => {
    const client = () => {
      const socket = dial();
      return { send: () => void socket.write(Math.random() < 0.001 ? 'rare' : 'usual') };
    };
    expect(await outcomesOf({ server: recorder(), client }, logged)).toEqual(['usual', 'rare']);
  });

  test('a pool of random bytes that a module refills now and then moves no other number', async () => {
    let executions = 0;
    const client = () => {
      const socket = dial();
      const send = () => {
        if (executions++ % 2 === 0) randomFillSync(Buffer.alloc(8));
        socket.write(`${Math.random()} ${randomBytes(2).toString('hex')}`);
      };
      return { send };
    };
    const outcomes = await outcomesOf({ server: recorder(), client }, logged, { preemptions: 0 });
    expect(outcomes).toHaveLength(1);
  });

  test('a call of a fake may be slow, and a reset may discard the last write', async () => {
    const seen = new Set<string>();
    const model = inEveryOrder({
      name: 'slow',
      network: true,
      world: () => ({ db: { async read() {} } }),
      tasks: {
        server: recorder(),
        client({ db }) {
          const socket = dial();
          const send = async () => {
            socket.write(
              await Promise.race([db.read().then(() => 'r'), sleep(5000).then(() => 't')]),
            );
            socket.resetAndDestroy();
          };
          return { send };
        },
      },
    });
    await check(
      spec(model, {
        about: 'slow',
        properties: [atEnd('seen', () => Boolean(seen.add(logged())))],
      }),
    );
    expect([...seen].toSorted()).toEqual(['', 'r', 't']);
  });
});

describe('heartbeats', () => {
  const beating = (interval: number) => ({
    server: recorder((socket) => setInterval(() => socket.write('.'), interval)),
    client: sender('a'),
  });

  test('do not multiply the executions', async () => {
    const count = async (interval: number) =>
      (await checkNodes(beating(interval), () => true, { disconnect: 1, preemptions: 0 })).states;
    expect(await count(1000)).toBe(await count(7000));
  });

  test('are not assumed of a timer whose rounds change a field', async () => {
    const client = () => {
      const [socket, items] = [dial(), ['1', '2', '3']];
      const send = () => void setInterval(() => items[0] && socket.write(`${items.shift()}`), 100);
      return { items, send };
    };
    const outcomes = await outcomesOf({ server: recorder(), client }, logged, {
      disconnect: 1,
      preemptions: 0,
    });
    expect(outcomes.toSorted()).toEqual(['', '1', '12', '123']);
  });

  test('an endless exchange lets time pass', async () => {
    const server = () => net.createServer((socket) => socket.pipe(socket)).listen(PORT);
    const client = () => {
      log = [];
      const socket = dial();
      const send = () => {
        socket.pipe(socket).write('x');
        setTimeout(() => log.push('fired'), 1000);
      };
      return { send };
    };
    expect(await outcomesOf({ server, client }, logged, { preemptions: 0, settle: 2000 })).toEqual([
      'fired',
    ]);
  });
});

describe('disconnect', () => {
  const watching = (
    options: Partial<net.TcpNetConnectOpts>,
    send: (socket: net.Socket) => unknown = ignore,
  ) => ({
    server: recorder(),
    client() {
      const socket = dial(options).on('error', (error) => log.push(Object(error).code));
      return { send: () => void send(socket) };
    },
  });
  /** The results of the executions in which the server has seen a break. */
  async function afterBreak(tasks: ReturnType<typeof watching>, set = {}) {
    let isBroken = false;
    const server = () => {
      isBroken = false;
      return tasks.server().on('connection', (socket) =>
        socket.on('close', () => {
          isBroken = true;
        }),
      );
    };
    const outcomes = await outcomesOf({ ...tasks, server }, () => isBroken && logged(), {
      disconnect: 1,
      ...set,
    });
    return outcomes.filter((outcome) => outcome !== 'false').toSorted();
  }

  test('may stay hidden from an end that only listens', async () => {
    expect(await afterBreak(watching({}))).toEqual(['', 'ECONNRESET']);
  });

  test('reaches every end with silentBreaks: false', async () => {
    expect(await afterBreak(watching({}), { silentBreaks: false })).toEqual(['ECONNRESET']);
  });

  test('reaches an end that writes', async () => {
    const outcomes = await afterBreak(
      watching({}, (socket) => setInterval(() => socket.write('.'), 20_000)),
    );
    expect(outcomes.filter((outcome) => !outcome.endsWith('ECONNRESET'))).toEqual([]);
    expect(outcomes).toContain('ECONNRESET');
  });

  test('reaches an end with a keep-alive', async () => {
    const tasks = watching({ keepAlive: true, keepAliveInitialDelay: 5000 });
    expect(await afterBreak(tasks)).toEqual(['ECONNRESET', 'ETIMEDOUT']);
  });

  test('lets a request happen during the outage, without a preemption', async () => {
    const client = () => {
      let socket: net.Socket;
      const connect = () => {
        socket = dial().on('close', () => setTimeout(connect, 1000));
      };
      connect();
      return { send: () => log.push(socket.readyState) };
    };
    const outcomes = await outcomesOf({ server: recorder(), client }, logged, {
      disconnect: 1,
      preemptions: 0,
    });
    expect(outcomes.toSorted()).toEqual(['closed', 'open', 'opening']);
  });

  test('excuses the error with which a request ends', async () => {
    const server = () => http.createServer((_, response) => response.end()).listen(PORT);
    const client = () => ({ load: async () => (await fetch(`http://${SERVER}:${PORT}`)).status });
    expect((await checkNodes({ server, client }, () => true, { disconnect: 1 })).verdict).toBe(
      'HOLDS',
    );
  });
});

describe('crash', () => {
  test('has a fate for each connection: an end, a reset or silence, with or without the last write', async () => {
    const events = { a: '', b: '' };
    const peer = (name: 'a' | 'b') => () => {
      events[name] = '';
      const socket = dial();
      for (const event of ['data', 'end', 'error'])
        socket.on(event, () => {
          events[name] += `${event} `;
        });
    };
    const server = () => {
      const sockets: net.Socket[] = [];
      net.createServer((socket) => sockets.push(socket.on('error', ignore))).listen(PORT);
      return { send: () => void sockets.map((socket) => socket.write('x')) };
    };
    const outcomes = await outcomesOf(
      { server, a: peer('a'), b: peer('b') },
      () => `${events.a}/ ${events.b}`.trim(),
      { crash: 1, preemptions: 0 },
    );
    expect(outcomes).toEqual(
      expect.arrayContaining([
        'data end / data end',
        'error / data error',
        'data error / error',
        '/ data',
        '/',
      ]),
    );
  });

  test('a restart keeps only the fakes, and repeats only the request that had not finished', async () => {
    const seen = new Set<string>();
    const model = inEveryOrder({
      name: 'restart',
      network: true,
      world: () => ({
        disk: {
          text: '',
          async append(text: string) {
            this.text += text;
          },
        },
      }),
      tasks: {
        server: recorder(),
        client({ disk }) {
          const memory: string[] = [];
          const run = (name: string) => async () => {
            memory.push(name);
            await disk.append(name);
          };
          dial();
          return { memory, a: run('a'), b: run('b') };
        },
      },
    });
    const restarts = spec(model, {
      about: 'restart',
      faults: { crash: 1, restart: 1 },
      properties: [
        atEnd('seen', ({ disk, client }) => Boolean(seen.add(`${disk.text} ${client.memory}`))),
      ],
    });
    await check(restarts, { set: { preemptions: 0 } });
    // A call that was in flight at the crash may take effect at any later time.
    expect([...seen].toSorted()).toEqual(['aab a,b', 'ab ', 'ab a,b', 'ab b', 'aba a,b', 'abb b']);
  });
});

describe('settle', () => {
  const slow = (wait: number) => ({
    server: recorder(),
    client() {
      const socket = dial();
      return { send: () => void setTimeout(() => socket.write('x'), wait) };
    },
  });
  const arrives = () => logged() === 'x';
  const once = { preemptions: 0 };

  test('without it, a pass names the longest recovery', async () => {
    const { verdict, reexecution } = await checkNodes(slow(90_000), arrives, once);
    expect(verdict).toBe('HOLDS');
    expect(reexecution?.caveats[0]).toMatch(/^The longest recovery took 90 s\./);
  });

  test('without it, a failure that outlasts ten more minutes is a violation', async () => {
    const { properties } = await checkNodes(slow(700_000), arrives, once);
    expect(properties[0]?.reason).toMatch(/It still fails 10\.5 min after/);
  });

  test.each([
    ['in the model', { settle: 5000 }, {}],
    ['as a setting', {}, { settle: 5000 }],
  ])('%s, it is a deadline', async (_, options, set) => {
    const { verdict, properties } = await checkNodes(
      slow(8000),
      arrives,
      { ...once, ...set },
      options,
    );
    expect(verdict).toBe('VIOLATED');
    expect(properties[0]?.reason).toMatch(/It holds 8 s after .*, but settle allows 5 s\./);
  });

  test('a request that waits for a timer keeps the clock running', async () => {
    const client = () => {
      const socket = dial();
      return { send: () => sleep(3_000_000).then(() => void socket.write('x')) };
    };
    const tasks = { server: recorder(), client };
    expect((await checkNodes(tasks, arrives, {}, { settle: 0 })).verdict).toBe('HOLDS');
  });

  test('a request that never returns is a violation, also beside a heartbeat', async () => {
    const server = recorder((socket) => setInterval(() => socket.write('.'), 60_000));
    const client = () => dial() && { wait: () => new Promise(ignore) };
    const { counterexample } = await checkNodes({ server, client }, () => true);
    expect(counterexample?.text).toMatch(/client\.wait waits forever/);
  });
});

test('an invariant is checked after each step, from when the nodes have their fields', async () => {
  const model = inEveryOrder({
    name: 'counter',
    network: true,
    tasks: {
      server() {
        const seen = { beats: 0 };
        net.createServer().listen(PORT);
        setInterval(() => seen.beats++, 20_000);
        return { seen };
      },
      client: sender('a'),
    },
  });
  const { counterexample } = await check(
    spec(model, {
      about: 'beats',
      properties: [invariant('few beats', ({ server }) => Number(server.seen?.beats) < 2)],
    }),
  );
  expect(counterexample?.text).toMatch(/seen.*beats 1 → 2/);
});

test('a check gives the same result twice, and its schedule repeats the violation', async () => {
  const lossy = specOf({ server: recorder(), client: sender('ab') }, () => logged() !== 'a');
  const set = { disconnect: 1 };
  const [first, second] = [await check(lossy, { set }), await check(lossy, { set })];
  expect(first.verdict).toBe('VIOLATED');
  expect(second).toEqual(first);
  const replay = await check(lossy, { set, schedule: first.counterexample?.trace.schedule ?? [] });
  expect(replay.counterexample?.text).toBe(first.counterexample?.text);
});
