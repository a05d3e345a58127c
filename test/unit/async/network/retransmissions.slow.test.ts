// With a deadline, a write or a dial that could not reach its peer may wait for its next retransmission, as on Linux.
import net from 'node:net';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, spec } from '../../../../checker/index.ts';
import { ignore, outcomesOf, PORT, SERVER } from './support.ts';

const dial = () => net.connect(PORT, SERVER).on('error', ignore).resume();

/** A feed without a heartbeat, which leaves everything to TCP. */
const feed = spec(
  inEveryOrder({
    name: 'feed',
    network: { settle: 5000 },
    tasks: {
      server() {
        let reader: net.Socket | undefined;
        const state = { text: '' };
        const greet = (socket: net.Socket) => {
          reader = socket.on('error', ignore);
          socket.write(state.text);
        };
        net.createServer(greet).listen(PORT);
        const publish = () => {
          state.text += 'x';
          reader?.write('x');
        };
        return { state, publish };
      },
      client() {
        const state = { text: '' };
        const follow = () => {
          state.text = '';
          dial()
            .setKeepAlive(true, 600_000)
            .on('data', (bytes) => {
              state.text += bytes;
            })
            .on('close', () => setTimeout(follow, 1000));
        };
        follow();
        return { state };
      },
    },
  }),
  {
    about: 'a deadline for recovery after a partition',
    faults: { partition: 1 },
    properties: [
      atEnd('it has caught up', ({ server, client }) => client.state?.text === server.state?.text),
    ],
  },
);

test('a feed misses a deadline of less than two minutes, also in a replay', async () => {
  const set = { settle: 119_000 };
  const { counterexample } = await check(feed, { set });
  expect(counterexample?.text).toContain('resends nothing to client for 2 min: TCP has backed off');
  const { schedule = [] } = counterexample?.trace ?? {};
  expect((await check(feed, { set, schedule })).counterexample?.text).toBe(counterexample?.text);
  expect((await check(feed, { set: { settle: 130_000 } })).verdict).toBe('HOLDS');
});

type Client = (open: () => net.Socket) => () => unknown;
type Settings = Readonly<Record<string, number>>;

/** What the nodes see in each execution, with the seconds since the request. A stall that precedes the request ends 600 s after it. */
function eventsOf(client: Client, set: Settings): Promise<readonly string[]> {
  let start = 0;
  let events: string[] = [];
  const note = (event: unknown) =>
    events.push(`${event} ${Math.round((Date.now() - start) / 1000)}`);
  const open = () => dial().on('error', ({ code }: NodeJS.ErrnoException) => note(code));
  const tasks = {
    server() {
      net.createServer((socket) => socket.on('error', ignore).on('data', note)).listen(PORT);
    },
    client() {
      events = [];
      const request = client(open);
      const ask = () => {
        [start, events] = [Date.now(), []];
        request();
      };
      return { ask };
    },
  };
  return outcomesOf(tasks, () => events, { preemptions: 0, settle: 200_000, ...set });
}

const writing: Client = (open) => {
  const socket = open();
  return () =>
    setTimeout(() => socket.write('a', () => setTimeout(() => socket.write('b'), 70_000)), 540_000);
};

const dialling =
  (seconds: number, patience = 300): Client =>
  (open) => {
    open();
    const visit = () => {
      const socket = open().end('a');
      setTimeout(() => socket.destroy(), 1000 * patience);
    };
    return () => setTimeout(visit, 1000 * seconds);
  };

const closing: Client = (open) => {
  const socket = open();
  return () => setTimeout(() => socket.write('a', () => socket.destroy()), 540_000);
};

test.each<[string, Client, readonly string[]]>([
  ['a write of 60 s, with the next one behind it', writing, ['a 600,b 610', 'a 651,b 651']],
  ['the write of a closed socket', closing, ['a 600', 'a 651']],
  ['a dial of 40 s', dialling(560), ['a 600', 'a 632']],
  ['a dial that has made its last attempt', dialling(520), ['ETIMEDOUT 647', 'a 600']],
  ['no dial that the code gives up meanwhile', dialling(560, 50), ['a 600']],
])('a healing lets through %s', async (_, client, expected) => {
  const events = await eventsOf(client, { partition: 1 });
  // The other executions end before the write, or outlast its timeout.
  expect(events.filter((event) => / 6\d\d/.test(event)).toSorted()).toEqual(expected);
});

test('a machine that is back resets a write at its next retransmission', async () => {
  const events = await eventsOf(writing, { crash: 1, restart: 1 });
  expect(events).toEqual(expect.arrayContaining(['ECONNRESET 600', 'ECONNRESET 651']));
});
