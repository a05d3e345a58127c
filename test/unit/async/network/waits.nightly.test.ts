/** The slow guards of `waits.slow.test.ts`, most of which need a long wait beside heartbeats. */

import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';
import {
  counts,
  dial,
  expectFound,
  failover,
  NONE,
  PARTITION,
  serve,
  silenceSpec,
  tick,
  ticking,
} from './heartbeats.ts';
import { checkNodes, ignore, sleep, specOf } from './support.ts';

test.each([
  ['200 s of a partition between requests', 'silence', 200_000, {}, PARTITION, 'wait:long'],
  ['25 s after a healing', 'afterGap', 25_000, {}, PARTITION, 'wait:full'],
  ['9 s of a delay', 'gap', 9000, { sweep: 100 }, {}, 'wait:quick'],
  ['25 s of a delay', 'gap', 25_000, {}, {}, 'wait:full'],
] as const)('a bug that needs %s is found, and replays', (_, span, time, timers, set, wait) =>
  expectFound(silenceSpec(span, time, timers), set, wait),
);

test('beside heartbeats, the end waits for a dial to time out', async () => {
  let code = '';
  const client = () => {
    code = '';
    tick();
    const note = (error: NodeJS.ErrnoException) => {
      code = `${error.code}`;
    };
    return { send: () => void dial().on('error', note) };
  };
  const checked = spec(
    inEveryOrder({ name: 'mail', network: true, tasks: { server: () => serve(), client } }),
    {
      about: 'a dial to a dead machine',
      faults: { crash: 1 },
      crashing: ['server'],
      properties: [invariant('no dial times out', () => code !== 'ETIMEDOUT')],
    },
  );
  expect((await check(checked, { set: NONE })).verdict).toBe('VIOLATED');
});

test('short waits leave a failed atEnd all the time that it has after a full wait', async () => {
  const result = await checkNodes(ticking(), () => counts.ticks > 200 + 6250, NONE);
  expect(result.verdict).toBe('HOLDS');
});

test('a suspected hang is printed once', async () => {
  const tasks = ticking({ go: () => new Promise(ignore) });
  const { err } = await run(['check', 'nodes'], [specOf(tasks, () => true)]);
  expect(err.match(/client\.go may hang/g)).toHaveLength(1);
});

test('a field that counts seconds does not hide the moment of a takeover', async () => {
  expect((await check(failover(100, true), { set: NONE })).verdict).toBe('VIOLATED');
});

test('a request that outlasts the warm-up causes no warning', async () => {
  const result = await checkNodes(ticking({ go: () => sleep(240_000) }), () => true, NONE);
  expect([result.verdict, result.diagnostics]).toEqual(['HOLDS', []]);
});

test('a counterexample goes on past a failure from which the nodes recover', async () => {
  let times = { sent: 0, isLost: false };
  const client = () => {
    times = { sent: Infinity, isLost: false };
    const socket = dial().setKeepAlive(true, 300_000);
    socket.on('error', (error: NodeJS.ErrnoException) => {
      times.isLost = error.code === 'ETIMEDOUT';
    });
    const go = () => {
      times.sent = Date.now();
    };
    return { go };
  };
  const holds = () => Date.now() - times.sent > 60_000 && !times.isLost;
  const tasks = { server: () => void (serve() ?? setInterval(ignore, 20_000)), client };
  const { counterexample } = await checkNodes(tasks, holds, { ...NONE, disconnect: 1 });
  expect(counterexample?.text).toContain('answers no keep-alive');
});
