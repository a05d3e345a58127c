/** Broken programs that each need another step of the network. A missing step shows as a pass, or else in the number of executions. */

import net from 'node:net';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { checkHeldWrite, checkPausedRegistry } from '../../../oracles/network-faults/in-memory.ts';
import { BUGS, checkBug } from './programs.ts';
import { checkNodes, ignore, PORT, sleep } from './support.ts';
import { tokens } from './tokens.ts';

test.each<[keyof typeof BUGS, number, RegExp]>([
  ['splitCharacter', 2, /receives ‹é⏎› from client: one byte at a time/],
  ['mergedWrites', 3, /receives ‹a⏎› from client: in one read with the next message/],
  ['droppedRest', 4, /receives ‹two⏎› from client.*: in two reads/],
  ['tornLine', 11, /only 3 of its 6 bytes arrive/],
  ['retriedPayment', 6, /breaks:\s+loses HTTP 200 ‹1› to client/],
  ['silentListener', 8, /breaks: client is not told/],
])('%s is violated after %i executions', async (name, states, step) => {
  const checked = await checkBug(BUGS[name], false);
  expect(checked).toMatchObject({ verdict: 'VIOLATED', states, last: BUGS[name].wrong });
  expect(checked.counterexample?.text).toMatch(step);
});

/** Both ends assume that one of them learns of a break at once. That fails only if both miss it after the second message. */
function checkUnawareEnds() {
  let times: { granted?: number; closed?: number } = {};
  const watch = (socket: net.Socket) =>
    socket.on('error', ignore).on('close', () => {
      times.closed ??= Date.now();
    });
  const tasks = {
    server() {
      times = {};
      const grant = (bytes: Buffer) => {
        if (`${bytes}` === '!') times.granted = Date.now();
      };
      net.createServer((socket) => watch(socket).on('data', grant)).listen(PORT);
    },
    client() {
      const socket = watch(
        net.connect({ port: PORT, keepAlive: true, keepAliveInitialDelay: 60_000 }),
      );
      return {
        async lock() {
          socket.write('?');
          await sleep(100);
          socket.write('!');
          await sleep(120_000);
        },
      };
    },
  };
  // A keep-alive gives up 70 s after the last message.
  const holds = () => Number(times.closed) - Number(times.granted) !== 70_000;
  return checkNodes(tasks, holds, { disconnect: 1 });
}

test.each([
  [
    'a write that a partition has held',
    5,
    () => checkHeldWrite(false, 1),
    /cache is cut off: it cannot reach relay, but app still reaches both sides.*heals: after [^\n]*\n[^\n]*cache +receives 0x01 from relay/s,
  ],
  [
    'a write that a crash tears',
    26,
    () => checkBug({ ...BUGS.tornLine, faults: { crash: 1 } }, false),
    /client +crashes.*only 3 of its 6 bytes arrive/s,
  ],
  [
    'a break that both ends miss after a second message',
    23,
    checkUnawareEnds,
    /client and server are not told/,
  ],
  ['a timer of a paused server', 11, () => checkPausedRegistry(1), /registry +is paused/],
  ['a request between two lifetimes', 136, () => check(tokens(15, 30)), /after a pause of 15 min/],
])('%s is violated after %i executions', async (_, states, checkProgram, steps) => {
  const checked = await checkProgram();
  expect(checked).toMatchObject({ verdict: 'VIOLATED', states });
  expect(checked.counterexample?.text).toMatch(steps);
});
