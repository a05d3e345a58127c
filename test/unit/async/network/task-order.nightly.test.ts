// The declared order of the tasks decides the set-up, but not which faults and orders of requests a default search explores.
import net from 'node:net';
import { expect, test } from 'vitest';
import { checkNodes, ignore, outcomesOf, PORT, SERVER } from './support.ts';

type Tasks = Readonly<Record<string, () => unknown>>;

const permutations = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  items.length < 2
    ? [items]
    : items.flatMap((item, index) =>
        permutations(items.toSpliced(index, 1)).map((rest) => [item, ...rest]),
      );

const ordersOf = (tasks: Tasks): readonly Tasks[] =>
  permutations(Object.entries(tasks)).map((entries) => Object.fromEntries(entries));

/** Calls `reset` before the first task of each execution, whichever that is. */
function beginningWith(reset: () => void, tasks: Tasks): Tasks {
  const [[name, first] = ['', ignore]] = Object.entries(tasks);
  const begin = () => {
    reset();
    return first();
  };
  return { ...tasks, [name]: begin };
}

/** The requests in their order, the writes that have not arrived, and the ends that have noticed a fault. */
let history: { requests: string[]; inFlight: number; told: Set<string> };

const watch = (name: string, socket: net.Socket) =>
  socket
    .on('data', ({ length }) => {
      history.inFlight -= length;
    })
    .on('end', () => history.told.add(`${name}: end`))
    .on('error', () => history.told.add(`${name}: reset`));

function send(name: string, socket: net.Socket | undefined): void {
  history.requests.push(history.inFlight > 0 ? `${name} overlaps` : name);
  history.inFlight++;
  socket?.write('x');
}

function server() {
  const sockets: net.Socket[] = [];
  net.createServer((socket) => sockets.push(watch('server', socket))).listen(PORT);
  return sockets;
}

const client = (name: string) => () => {
  const socket = watch(name, net.connect(PORT, SERVER));
  return { send: () => send(name, socket) };
};

const pair = {
  server() {
    const sockets = server();
    return { send: () => send('server', sockets[0]) };
  },
  ann: client('ann'),
};

async function expectEqualHistories(tasks: Tasks, faults: Readonly<Record<string, number>>) {
  const reset = () => {
    history = { requests: [], inFlight: 0, told: new Set() };
  };
  const observe = () => `${history.requests.join('; ')} → ${[...history.told].toSorted()}`;
  const results: string[][] = [];
  for (const order of ordersOf(tasks))
    results.push((await outcomesOf(beginningWith(reset, order), observe, faults)).toSorted());
  const [first = [], ...others] = results;
  expect(first.length).toBeGreaterThan(10);
  for (const other of others) expect(other).toEqual(first);
}

test.each([{ disconnect: 1 }, { crash: 1 }])(
  'a server and a client meet the same faults and orders of requests in either order: %j',
  (faults) => expectEqualHistories(pair, faults),
);

test('so do three nodes', () =>
  expectEqualHistories(
    { server: () => void server(), ann: client('ann'), bob: client('bob') },
    { disconnect: 1 },
  ));

test('a listener misses a silent break, although its own request comes last by default', async () => {
  let [isBroken, isTold] = [false, false];
  const tasks = {
    server() {
      const notice = () => {
        isBroken = true;
      };
      net.createServer((socket) => socket.on('error', notice).resume()).listen(PORT);
      const publish = () => {
        isTold ||= !isBroken;
      };
      return { publish };
    },
    client() {
      const socket = net.connect(PORT, SERVER).on('error', () => {
        isTold = true;
      });
      return { like: () => void socket.write('x') };
    },
  };
  const reset = () => {
    isBroken = isTold = false;
  };
  for (const order of ordersOf(tasks)) {
    const checked = await checkNodes(beginningWith(reset, order), () => isTold, { disconnect: 1 });
    expect(checked.counterexample?.text).toMatch(/like begins.*client is not told.*publish/s);
  }
});
