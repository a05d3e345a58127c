import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import '../../../../checker/commands/library/vitest.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { traceToSave } from '../../../../checker/output/explorer/trace-of-path.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import type { Trace } from '../../../../checker/search/trace/trace.ts';
import { lockServerSpec } from '../../../../specs/lock-server.ts';
import { run } from './fake-io.ts';
import { roomSpec, smallSpecs } from './small-specs.ts';

const specs = [...smallSpecs, lockServerSpec];

/** The trace that the explorer saves after one guest has entered the room. */
function oneInside(variant?: string): Trace {
  const walk = { spec: 'room', variant, start: 0, choices: [0, 0], taken: 1 };
  const replayed = new PathReplayer(specs).replay(walk);
  if (typeof replayed === 'string') throw new Error(replayed);
  return traceToSave(replayed, walk);
}

const inside = traceToJson(oneInside());

const from = (line: string, text = inside) =>
  run(`check ${line} --from saved.json`.split(' '), specs, {
    files: new Map([['saved.json', text]]),
  });

test('a trace that the explorer has saved replays', async () => {
  const files = new Map([['saved.json', inside]]);
  const { code, out } = await run(['replay', 'saved.json'], specs, { files });
  expect(code).toBe(0);
  expect(out).not.toContain('VIOLATED');
});

test('a search of all continuations is inconclusive, and warns of nothing', async () => {
  const { code, out } = await from('room');
  expect(code).toBe(3);
  expect(out).toContain('INCONCLUSIVE  room  searched only from the end of the trace');
  expect(out).toContain('Every state reachable from the end of the trace was explored.');
  expect(JSON.parse((await from('room --format json --strict')).out)).toMatchObject({
    ...{ outcome: 'inconclusive', complete: false, states: 4, diagnostics: [] },
    from: { steps: 1, exhausted: true },
  });
});

test.each(['bfs', 'dfs', 'random', 'guided'])(
  'the counterexample of %s includes the prefix, replays, and replaces no other file',
  async (strategy) => {
    const { code, out, files } = await from(
      `room --strategy ${strategy} --set guests=2`,
      traceToJson(oneInside('unlocked')),
    );
    expect(code).toBe(1);
    expect(out).toContain('fails after 2 steps, of which 1 comes from the trace');
    const path = 'counterexamples/room/continued/unlocked-at-most-one-guest-is-inside';
    expect([...files.keys()]).toEqual(['saved.json', `${path}.json`, `${path}.dot`, `${path}.svg`]);
    expect(await run(['replay', `${path}.json`], specs, { files })).toMatchObject({ code: 0 });
  },
);

test('a variant can continue a trace of the original model', async () => {
  expect((await from('room --variant unlocked')).out).toContain('variant unlocked  as expected');
});

test('a protocol continues with other fault budgets, and keeps the order of the prefix', async () => {
  const whole = traceFromJson(readFileSync('counterexamples/lock-server/duplication.json', 'utf8'));
  const steps = whole.steps.slice(0, -2);
  const { out } = await from(
    'lock-server --set loss=1 --format json',
    traceToJson({ ...whole, steps }),
  );
  const { trace } = JSON.parse(out).properties.find(
    ({ status }: { status: string }) => status === 'violated',
  );
  expect(trace.steps).toHaveLength(whole.steps.length);
  expect(trace.steps.slice(0, -2)).toMatchObject(steps.map(({ transition }) => ({ transition })));
});

test.each([
  ['room', inside.slice(0, 200), 'This is not a trace file: it is not JSON'],
  ['room', '{}', 'This is not a trace file: trace.format'],
  ['mild', inside, 'It is a trace of the spec room, not of mild.'],
  ['room --variant other', traceToJson(oneInside('unlocked')), 'variant unlocked, not of other'],
  ['room --set guests=3', inside, 'initial.waiting is 2 in the trace, but the model gives 3.'],
  ['room', inside.replace('"enter"', '"leave"'), 'Step 1 does not fit the model: leave'],
  ['room', inside.replace('"unused"', '"gone"'), 'There is no parameter of room named "gone"'],
])('a file that does not fit is a usage error: %#', async (line, text, message) => {
  const { code, out, err } = await from(line, text);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toMatch(/^Cannot continue from saved\.json\. .*\n$/);
  expect(err).toContain(message);
});

test.each(['--disk d', '--for 1m', '--all', '--mutate', '--sweep guests=1,2', '--output graph=g'])(
  '%s cannot be combined with it',
  async (option) => {
    const { code, err } = await from(`room ${option}`);
    expect(code).toBe(2);
    expect(err).toContain(`--from cannot be combined with ${option.split(' ')[0]}`);
  },
);

test('the library continues a trace or a file', async () => {
  expect(await check(roomSpec, { from: oneInside() })).toMatchObject({
    ...{ outcome: 'inconclusive', unreached: [] },
    from: { steps: 1, exhausted: true },
  });
  await expect(expect(roomSpec).toHold({ from: oneInside() })).rejects.toThrow(
    'reachable from the end of the trace, but did not check other executions',
  );
  await expect(lockServerSpec).toBeViolated({
    from: 'counterexamples/lock-server/duplication.json',
  });
  await expect(check(roomSpec, { from: 'missing.json' })).rejects.toThrow(
    'Cannot continue from missing.json. The file does not exist.',
  );
});
