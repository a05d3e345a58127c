// Partitions and pauses: whom they strike, what waits meanwhile, and what they cost.
import net from 'node:net';
import { describe, expect, test } from 'vitest';
import { partitionsOf } from '../../../../checker/async/network/search/partitions.ts';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, integer, spec } from '../../../../checker/index.ts';
import { traceToDiagram } from '../../../../checker/output/render/trace-diagram.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { checkNodes, ignore, outcomesOf, PORT, SERVER, specOf } from './support.ts';

const FAULTS_ALONE = { preemptions: 0 };

const serve = (onSocket: (socket: net.Socket) => unknown = ignore) =>
  void net.createServer((socket) => onSocket(socket.on('error', ignore).resume())).listen(PORT);

const dial = (host = SERVER) => net.connect(PORT, host).on('error', ignore);

test.each<[string, string, string | undefined, string]>([
  ['abcx', 'abc', undefined, 'a|bc b|ac c|ab a|bcx b|acx c|abx x|abc a|b a|c b|c'],
  ['abcd', 'abcd', undefined, 'a|bcd b|acd c|abd d|abc ab|cd ac|bd bc|ad a|b a|c a|d b|c b|d c|d'],
  ['ax', 'a', undefined, 'a|x'],
  ['abx', 'ab', 'b', 'b|a b|ax'],
  ['abx', 'abx', 'ab', 'a|bx b|ax ab|x a|b a|x b|x'],
  ['abx', 'ab', '', ''],
])('the nodes %s, with the servers %s and partitioning %s', (nodes, servers, exposed, expected) => {
  const all = partitionsOf([...nodes], [...servers], exposed === undefined ? 'all' : [...exposed]);
  expect(all.map((sides) => sides.map((side) => side.join('')).join('|')).join(' ')).toBe(expected);
});

describe('a partition', () => {
  test('ends in any order with the requests', async () => {
    let sentAt: number[] = [];
    let delays: number[] = [];
    const tasks = {
      server() {
        [sentAt, delays] = [[], []];
        serve((socket) =>
          socket.on('data', (bytes) => {
            for (const index of bytes) delays.push(Date.now() - Number(sentAt[index]));
          }),
        );
      },
      client() {
        const socket = dial();
        const send = () => void socket.write(Buffer.of(sentAt.push(Date.now()) - 1));
        return { first: send, second: send };
      },
    };
    const observe = () => delays.map((delay) => (delay > 0 ? 'held' : 'prompt'));
    const outcomes = await outcomesOf(tasks, observe, { ...FAULTS_ALONE, partition: 1 });
    // A write that is missing has timed out.
    expect(outcomes.toSorted()).toEqual([
      '',
      'held,held',
      'held,prompt',
      'prompt',
      'prompt,held',
      'prompt,prompt',
    ]);
  });

  test('holds a reset back, so the socket still knows its peer', async () => {
    let seen = '';
    const tasks = {
      server: () => serve((socket) => socket.on('data', () => socket.resetAndDestroy())),
      client() {
        const socket = dial();
        const look = () => {
          seen = `${socket.destroyed ? 'reset' : socket.remoteAddress}`;
        };
        return { send: () => void socket.write('x', () => setTimeout(look, 1000)) };
      },
    };
    const outcomes = await outcomesOf(tasks, () => seen, { ...FAULTS_ALONE, partition: 1 });
    expect(outcomes).toEqual(['reset', '127.0.1.1']);
  });
});

describe('a partition also', () => {
  test('drops an attempt to connect that the code has given up', async () => {
    let events: string[] = [];
    const tasks = {
      server() {
        events = [];
        serve(() => events.push('accepted'));
      },
      client: () => ({
        visit() {
          const socket = dial();
          setTimeout(
            () => events.push(socket.connecting ? 'gave up' : 'left') && socket.destroy(),
            1000,
          );
        },
      }),
    };
    const outcomes = await outcomesOf(tasks, () => events, { ...FAULTS_ALONE, partition: 1 });
    expect(outcomes).toEqual(['accepted,left', 'gave up']);
  });

  test('has its sides in the summary and the chart of a diagram', async () => {
    let isReplicated = false;
    const tasks = {
      backup: () =>
        serve((socket) =>
          socket.on('data', () => {
            isReplicated = true;
          }),
        ),
      server() {
        isReplicated = false;
        const link = dial('backup.invalid');
        serve((socket) => socket.pipe(link) && socket.pipe(socket));
      },
      client() {
        const socket = dial();
        const put = () => void socket.write('x');
        const read = () => expect(isReplicated || socket.bytesRead === 0).toBe(true);
        return { put, putAgain: put, putOnceMore: put, read };
      },
    };
    const { counterexample } = await checkNodes(tasks, () => true, {
      ...FAULTS_ALONE,
      partition: 1,
    });
    const { boxes } = traceToDiagram(counterexample!.trace);
    const texts = boxes.map(({ text }) => text.flatMap(({ lines }) => lines).join(' '));
    const sides = /it cannot reach server, but client still reaches both sides/;
    expect(texts.filter((text) => sides.test(text.replace(/\s+/g, ' ')))).toHaveLength(2);
  });
});

test('the schedule of a partition that outlasts a write repeats its violation', async () => {
  let hasFailed = false;
  const tasks = {
    server: () => serve(),
    client() {
      hasFailed = false;
      const socket = dial().on('error', () => {
        hasFailed = true;
      });
      return { send: () => void socket.write('x') };
    },
  };
  const nodes = specOf(tasks, () => !hasFailed);
  const set = { ...FAULTS_ALONE, partition: 1 };
  const { schedule = [] } = (await check(nodes, { set })).counterexample?.trace ?? {};
  expect(schedule).toEqual(expect.arrayContaining(['partition:client/server', 'wait:timeouts']));
  const replayed = await check(nodes, { set, schedule });
  expect(replayed.counterexample?.trace.schedule).toEqual(schedule);
  expect(replayed.counterexample?.text).toContain('has not answered its write for 15.7 min');
});

describe('a paused node', () => {
  test('answers keep-alives, which fail behind a partition', async () => {
    let error = '';
    const tasks = {
      server: () => serve(),
      client() {
        error = 'none';
        dial()
          .setKeepAlive(true, 5000)
          .on('error', ({ message }) => {
            error = message;
          });
        return { look: ignore };
      },
    };
    expect(await outcomesOf(tasks, () => error, { ...FAULTS_ALONE, pause: 1 })).toEqual(['none']);
    const cutOff = await outcomesOf(tasks, () => error, { ...FAULTS_ALONE, partition: 1 });
    expect(cutOff).toEqual(['none', 'read ETIMEDOUT']);
  });

  test('then runs all overdue timers of one delay together, as Node.js does', async () => {
    let events: string[] = [];
    const later = (delay: number, name: string) => void setTimeout(() => events.push(name), delay);
    const tasks = {
      server: () => serve(),
      client() {
        events = [];
        dial();
        const start = () => {
          later(100, 'a');
          later(150, 'b');
          setTimeout(later, 80, 100, 'c');
        };
        return { start };
      },
    };
    const outcomes = await outcomesOf(tasks, () => events.join(''), { ...FAULTS_ALONE, pause: 1 });
    expect(outcomes).toEqual(['abc', 'acb']);
  });

  test('gets the callbacks of a fake when it resumes', async () => {
    class Bus {
      #listener = async (_sentAt: number) => {};
      async subscribe(listener: (sentAt: number) => Promise<void>) {
        this.#listener = listener;
      }
      async publish(sentAt: number) {
        void this.#listener(sentAt);
      }
    }
    const model = inEveryOrder({
      name: 'bus',
      network: true,
      world: () => ({ bus: new Bus() }),
      tasks: {
        async server({ bus }) {
          const delays: number[] = [];
          serve();
          await bus.subscribe(async (sentAt) => void delays.push(Date.now() - sentAt));
          return { delays };
        },
        client: ({ bus }) => dial() && { publish: () => bus.publish(Date.now()) },
      },
    });
    const { counterexample } = await check(
      spec(model, {
        about: 'a subscriber',
        faults: { pause: 1 },
        pausing: ['server'],
        properties: [atEnd('it is prompt', ({ server }) => server.delays?.join() === '0')],
      }),
      { set: FAULTS_ALONE },
    );
    expect(counterexample?.text).toMatch(/server +resumes: after 20 min.*delays \+ \[600000\]/s);
  });
});

describe('the report and the spec', () => {
  const tasks = { server: () => serve(), client: () => dial() && { look: ignore } };
  const properties = [atEnd('it ends', () => true)];
  const model = inEveryOrder({ name: 'nodes', network: true, tasks });
  const textOf = async (set: string) =>
    (await run(['check', 'nodes', '--set', set], [specOf(tasks, () => true)])).out.replace(
      /\s+/g,
      ' ',
    );

  test('a pass says which of the two it has not checked, and what the other has cost', async () => {
    expect(await textOf('preemptions=0')).toMatch(/Not checked: .*partitions, pauses/);
    expect(await textOf('pause=1')).toContain(
      'No partition or pause was combined with a deviation',
    );
    expect(await textOf('pause=1,preemptions=2')).toContain('left 1 for deviations');
  });

  test('a field that restricts a fault must name tasks on a network', () => {
    // @ts-expect-error The compiler rejects it too.
    expect(() => spec(model, { about: 'x', pausing: ['sever'], properties })).toThrow(
      /pausing: .*"sever".*server/,
    );
    const plain = inEveryOrder({ name: 'plain', world: () => ({}), tasks: { ann: ignore } });
    expect(() => spec(plain, { about: 'x', crashing: [], properties })).toThrow('remove crashing');
  });

  test('a fault that may strike no node gives no pass', async () => {
    const faults = { partition: 1 };
    const none = spec(model, { about: 'x', faults, partitioning: [], properties });
    expect((await check(none)).verdict).toBe('UNTESTED');
  });

  test('a parameter that is named like one of them keeps its meaning', async () => {
    const parameters = { partition: integer(3, { from: 0, to: 20 }) };
    const own = inEveryOrder({ name: 'topic', network: true, parameters, tasks });
    const { verdict, reexecution } = await check(spec(own, { about: 'x', properties }));
    expect(verdict).toBe('HOLDS');
    expect(reexecution?.caveats.join()).not.toContain('partition');
  });
});
