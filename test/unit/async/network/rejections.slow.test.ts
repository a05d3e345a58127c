import net from 'node:net';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, integer, serializable, spec } from '../../../../checker/index.ts';
import { checkNodes, ignore, PORT, SERVER } from './support.ts';

const server = () => net.createServer((socket) => socket.on('error', ignore)).listen(PORT);
const dial = (host = SERVER) => net.connect(PORT, host).on('error', ignore);
const client = () => {
  const socket = dial();
  return { send: () => void socket.write('x') };
};
const tasks = { server, client };
const properties = [atEnd('true', () => true)];

const spin = (): unknown => setImmediate(spin);

class Client {
  send(): void {}
}

let kept: net.Socket | undefined;
function keptSocket(): net.Socket {
  kept ??= dial();
  return kept;
}

const NO_CONNECTION = /no task has accepted a connection/;

const realSetTimeout: typeof setTimeout = Reflect.get(setTimeout, Symbol.for('holds.original'));

test.each<[string, Record<string, () => unknown>, RegExp]>([
  [
    'a getter that throws',
    {
      server,
      client: () => ({
        ...client(),
        get size() {
          return JSON.parse('{');
        },
      }),
    },
    /a getter of client failed.*let it return undefined/,
  ],
  ['no request', { server, client: () => void dial() }, /no task returned a request.*\{ send:/],
  ['no connection', { server, client: () => ({ send: ignore }) }, NO_CONNECTION],
  [
    'only refused connections',
    {
      server,
      client: () => ({ send: () => void net.connect(PORT + 1, SERVER).on('error', ignore) }),
    },
    NO_CONNECTION,
  ],
  [
    'an instance with methods',
    { server, client: () => new Client() },
    /returns an instance of Client/,
  ],
  [
    'endless immediates',
    { server, client: () => ({ spin }) },
    /client never stops calling setImmediate.*setTimeout/,
  ],
  [
    'a real timer',
    { server, client: () => ({ wait: () => void realSetTimeout(ignore, 1) }) },
    /a real Node\.js timer.*Import Holds first/,
  ],
  [
    'an ambiguous localhost',
    { a: server, b: server, client: () => dial('localhost') },
    /on which a and b listen.*a\.invalid/,
  ],
  [
    'a socket that outlives its execution',
    { server, client: () => ({ send: () => void keptSocket().write('x') }) },
    /from an earlier execution.*freshModules/,
  ],
])('%s is rejected', async (_, nodes, message) => {
  await expect(checkNodes(nodes, () => true)).rejects.toThrow(message);
});

test.each<[object, RegExp]>([
  [{ network: { setle: 1 } }, /setle/],
  [{ network: { settle: -1 } }, /settle is -1; it must be a whole number of milliseconds/],
  [{ network: { silentBreaks: 'no' } }, /silentBreaks is "no"; it must be true or false/],
  [{ network: 'any' }, /network is "any"; it must be true or an object of options/],
  [{ world: { db: {} } }, /the world must be a function/],
  [{ parameters: { settle: integer(1, { from: 0, to: 1 }) } }, /"settle" is a built-in setting/],
])('the definition %j is rejected', (fields, message) => {
  expect(() => inEveryOrder({ name: 'bad', network: true, tasks, ...fields })).toThrow(message);
});

const model = inEveryOrder({ name: 'nodes', network: true, tasks });

test.each(['loss', 'lateStart'])('the fault %s is rejected', async (fault) => {
  expect(() => spec(model, { about: 'x', faults: { [fault]: 1 }, properties })).toThrow(
    `have the faults disconnect, partition, pause, crash, restart, but not ${fault}`,
  );
  await expect(checkNodes(tasks, () => true, { [fault]: 1 })).rejects.toThrow(fault);
});

test('a set-up that never ends is no pass, even if the spec accepts the wait', async () => {
  const endless = { server, client, worker: () => new Promise(ignore) };
  const accept = { 'task-waits-forever': 'It is a worker.' };
  const nodes = inEveryOrder({ name: 'nodes', network: true, tasks: endless });
  await expect(check(spec(nodes, { about: 'x', properties, accept }))).rejects.toThrow(
    /the set-up of worker did not succeed.*without awaiting it/,
  );
});

test('serializable is rejected', async () => {
  const checked = check(spec(model, { about: 'x', properties: [serializable()] }));
  await expect(checked).rejects.toThrow(/serializable does not work on a network/);
});

test('an error of describe is reported as such', async () => {
  const describe = () => JSON.parse('{');
  await expect(checkNodes(tasks, () => false, {}, { describe })).rejects.toThrow(
    /network\.describe failed/,
  );
});
