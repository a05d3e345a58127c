// Nodes share their modules between executions, and the first execution is not checked.
import net from 'node:net';
import { expect, test } from 'vitest';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';
import { checkNodes, ignore, PORT, SERVER } from './support.ts';

/** @param handle stands for the code of a module, and may add to the server's charges */
async function checkServer(handle: (charges: number[], socket: net.Socket) => unknown) {
  const tasks = {
    server() {
      const charges: number[] = [];
      const accept = (socket: net.Socket) => socket.once('data', () => handle(charges, socket));
      net.createServer(accept).listen(PORT);
      return { charges };
    },
    client() {
      const socket = net.connect(PORT, SERVER).on('error', ignore).resume();
      return { pay: () => void socket.write('x') };
    },
  };
  const result = await checkNodes(tasks, () => true, { preemptions: 0 });
  return [result.verdict, ...warningsOf(result).map(({ code, seen }) => `${code}: ${seen}`)];
}

test.each<[string, Parameters<typeof checkServer>[0]]>([
  ['server.charges changed', (charges) => charges.push(1)],
  ['server sent something to client', (_, socket) => socket.write('y')],
])('a pass is UNTESTED if only in the first execution %s', async (effect, work) => {
  let calls = 0;
  expect(await checkServer((...args) => calls++ === 0 && work(...args))).toEqual([
    'UNTESTED',
    `cache-outlives-execution: In a first, unchecked execution, ${effect} more often than in the next.`,
  ]);
});

test('ids that a module numbers across executions are harmless', async () => {
  let id = 0;
  const handle = (charges: number[], socket: net.Socket) => socket.write(`${charges.push(id++)}`);
  expect(await checkServer(handle)).toEqual(['HOLDS']);
});
