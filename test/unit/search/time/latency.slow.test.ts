import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { pathOfTrace } from '../../../../checker/output/explorer/path-of-trace.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../checker/search/engine/result.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';
import { checkInTurns } from '../parallel/simulated-threads.ts';
import { frozenTime } from './frozen-time.ts';
import { slowLink } from './slow-link.ts';

test.each([
  [true, 0, 'holds', 3],
  [false, 0, 'holds', 3],
  [true, 2, 'holds', 26],
  [false, 2, 'violated', 361],
])('a timeout with grows=%s under a latency of %i', async (grows, latency, outcome, states) => {
  const scope = configure(slowLink, { set: { grows, latency } });
  expect(await checkConfiguration(scope, searching('bfs'))).toMatchObject({ outcome, states });
});

describe('a stream that outlasts a lease', () => {
  const FILE = 'counterexamples/frozen-time/set/one-leader.json';
  const check = (...options: readonly string[]) =>
    checkCommand(frozenTime, '--set', 'latency=1', ...options);

  test.each(['bfs', 'dfs', 'random', 'guided'])('is found by %s, and replays', async (strategy) => {
    const { text, files } = await check('--strategy', strategy);
    expect(text).toContain('"one leader" fails after 6 steps');
    expect((await run(['replay', FILE], [frozenTime], { files })).code).toBe(0);
  });

  test('--from keeps the latency of the trace, unless --set changes it', async () => {
    const { files } = await check();
    const from = (...options: readonly string[]) =>
      run(['check', 'frozen-time', '--from', FILE, ...options], [frozenTime], { files });
    expect((await from()).out).toContain('latency = 1');
    expect((await from('--set', 'latency=2')).out).toContain('latency = 2');
    expect((await from('--set', 'latency=0')).err).toContain('Step 5 does not fit the model');
  });

  test('opens in the explorer', async () => {
    const trace = traceFromJson((await check()).files.get(FILE)!);
    const path = pathOfTrace(configure(frozenTime, { set: trace.parameters }), trace)!;
    expect(new PathReplayer([frozenTime]).replay(path)).toHaveProperty('nodes.length', 7);
  });
});

describe('every store and reduction tells the ages of messages apart', () => {
  const { role, protocol, step, sendAll, start } = vocabulary<{ kind: 'beat' }, 'node', 'beat'>();
  const node = role<number>({
    initial: () => step(0, start('beat', 1)),
    timers: {
      beat: (_, { peers }) =>
        [2, 3].map((ticks) => step(0, sendAll(peers, { kind: 'beat' }), start('beat', ticks))),
    },
    on: { beat: (heard) => step(heard + 1) },
  });
  const roles = () => ({ node: { count: 2, role: node, symmetric: true } });
  const scope = configure(
    spec(protocol({ name: 'beats', roles }), {
      about: 'two nodes exchange heartbeats',
      synchronous: true,
      latency: { min: 1, max: 3 },
      faults: { duplication: 1 },
      properties: [invariant('few beats', ({ node }) => node.every((heard) => heard < 9))],
    }),
  );
  const search = (options: Partial<SearchOptions>) =>
    checkConfiguration(scope, searching('bfs', { symmetry: false, ...options }));
  /** The count of the reference engine. */
  const STATES = 5018;

  test('in memory and on disk', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'holds-latency-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    expect(await search({})).toMatchObject({ states: STATES });
    expect(await search({ disk: { folder, maxFingerprints: 2000 } })).toMatchObject({
      states: STATES,
    });
  });

  test('with symmetry, alone and in threads', async () => {
    const expected = { outcome: 'holds', symmetry: { group: 2, unreduced: STATES } };
    expect(await search({ symmetry: true })).toMatchObject(expected);
    const options = searching('bfs', { symmetry: true, threads: 2 });
    expect(await checkInTurns(scope, options)).toMatchObject(expected);
  });
});
