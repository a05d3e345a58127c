import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import net from 'node:net';
import { expect, test } from 'vitest';
import { PORT, runOnce, SERVER } from './support.ts';

const echo = () => void net.createServer((socket) => socket.pipe(socket)).listen(PORT);

/** A WebSocket frame with one byte, and a new mask. */
function frame(): Buffer {
  const mask = randomBytes(4);
  return Buffer.from([0x81, 0x81, ...mask, 120 ^ mask.readUInt8()]);
}

interface Loop {
  readonly message?: (round: number) => string | Buffer;
  readonly isExposed?: boolean;
  readonly settle?: number;
  readonly isInBackground?: boolean;
  /** Is called before each round, and returns what to call after it. */
  readonly guard?: () => () => void;
}

/** The milliseconds that the last of 550 round trips takes. */
async function lastRoundTrip({
  message = () => 'x',
  isExposed,
  settle,
  isInBackground,
  guard,
}: Loop) {
  let duration = 0;
  const client = () => {
    const [socket, progress] = [net.connect(PORT, SERVER), { round: 0 }];
    const send = async () => {
      for (; progress.round < 550; progress.round++) {
        const [start, release] = [Date.now(), guard?.()];
        socket.write(message(progress.round));
        await once(socket, 'data');
        release?.();
        duration = Date.now() - start;
      }
    };
    if (isInBackground) return { send: () => void send() };
    return isExposed ? { send, progress } : { send };
  };
  const { counterexample } = await runOnce(
    { server: echo, client },
    true,
    settle ? { settle } : true,
  );
  expect(counterexample?.text).toBeUndefined();
  return duration;
}

test.each<[string, Loop, number]>([
  ['equal frames with different masks slow down', { message: frame }, 2000],
  ['a transfer of different messages keeps its speed', { message: String }, 20],
  ['a loop that changes a field keeps its speed', { isExposed: true }, 20],
  ['a loop keeps its speed until the deadline', { settle: 60_000 }, 20],
  ['a loop that nothing waits for keeps its speed', { isInBackground: true }, 20],
])('%s', async (_, loop, duration) => {
  expect(await lastRoundTrip(loop)).toBe(duration);
});

test('a slow hop does not make a request time out', async () => {
  let hasTimedOut = false;
  const guard = () => {
    const timer = setTimeout(() => {
      hasTimedOut = true;
    }, 300);
    return () => clearTimeout(timer);
  };
  expect(await lastRoundTrip({ guard })).toBeGreaterThan(20);
  expect(hasTimedOut).toBe(false);
});

test('a failed atEnd is confirmed after few hops', async () => {
  let rounds = 0;
  const send = () => {
    const socket = net.connect(PORT, SERVER);
    socket.on('data', () => ++rounds < 2000 && socket.write('x')).write('x');
  };
  const { counterexample } = await runOnce({ server: echo, client: () => ({ send }) }, false);
  expect(counterexample?.text).toMatch(/repetitions of steps 3–4.*It still fails/s);
  expect(rounds).toBeLessThan(2000);
});
