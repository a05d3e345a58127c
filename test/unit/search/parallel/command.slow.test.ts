import { spawn } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { defaultThreads } from '../../../../checker/commands/cli/search-scopes.ts';
import { ended, interruptAt, started } from '../../commands/cli/started.ts';
import { CHECKER, projectWith } from '../../loading/door.ts';

// The command has the thread id 1, and the first thread of its search has 2.
const project = projectWith({
  'cube.ts': `import { threadId } from 'node:worker_threads';
import { Record } from 'immutable';
import { behaviour, each, eventually, integer, invariant, reachable, spec, system, vocabulary, weak } from ${CHECKER};
const cubeWith = (name, meet, more = {}) => spec(system({
  name,
  parameters: { size: integer(30, { from: 1, to: 100000 }), limit: integer(300000, { from: 1, to: 300000 }) },
  define: ({ size }) => behaviour({ x: 0, y: 0, z: 0, tag: null }, {
    x: ({ x }) => x < size && { x: x + 1 },
    y: ({ y }) => y < size && { y: y + 1 },
    z: ({ z }) => z < size && { z: z + 1 },
    ...(meet && { meet }),
  }),
}), {
  about: 'a cube',
  properties: ({ limit }) => [invariant('near', ({ x, y, z }) => x + y + z < limit), reachable('far', ({ z }) => z === 20)],
  variants: { tight: { set: { limit: 40 }, violates: 'near' } },
  ...more,
});
const inSecondThread = (run) => ({ x }) => threadId === 3 && x > 3 && run();
const [Ping, Pong] = [Record({ n: 0 }), Record({ n: 0 })];
const offset = Math.random();
export const cube = cubeWith('cube');
export const live = cubeWith('live', undefined, { properties: [eventually('ends', ({ x }) => x > 0, { fairness: [weak('x')] })], variants: {} });
export const endless = cubeWith('endless', inSecondThread(() => { for (;;); }));
export const greedy = cubeWith('greedy', inSecondThread(() => { for (const all = []; ; ) all.push(Array(100000).fill(0)); }));
export const dying = cubeWith('dying', inSecondThread(() => process.reallyExit(0)));
export const impure = cubeWith('impure', inSecondThread(() => ({ x: Math.random() })));
export const talking = cubeWith('talking', ({ x }) => x === 50 && console.log('under way'));
export const drawn = cubeWith('drawn', ({ x }) => x < offset - 1 && { x: 0 });
export const twins = cubeWith('twins', ({ x, y, z }) =>
  x + y + z === 30 && (x === 30 || z === 30) && { x: 30, y: 30, z: 30, tag: x === 30 ? Ping() : Pong() });
const { mutableRole, protocol } = vocabulary();
class Entry { term = 1; }
const callbacks = [() => 1, () => 2];
const node = (constants) => mutableRole({
  initial: () => ({ count: 0, callback: null, entry: null }),
  actions: { next(me) { if (me.count < 2) Object.assign(me, { callback: callbacks[me.count++], entry: new Entry() }); } },
  constants,
});
const nodes = (name, constants) => spec(protocol({ name, roles: () => ({ node: { count: 2, role: node(constants) }, other: { count: 2, role: node(constants) } }) }), {
  about: 'callbacks', properties: [invariant('few', each('node', ({ count }) => count < 3))],
});
export const unlisted = nodes('unlisted', []);
export const listed = nodes('listed', callbacks);
`,
});

const check = (args: string, env = {}, meanwhile?: ReturnType<typeof interruptAt>) =>
  started(`${args} --strategy parallel --workers 2`.split(' '), 'check', env, project, meanwhile);

async function reportOf(...[args, ...rest]: Parameters<typeof check>) {
  const { code, out, err } = await check(`${args} --format json`, ...rest);
  expect(out, err).not.toBe('');
  return { code, ...JSON.parse(out) };
}

test('a pass has exact counts, an audit and a shortest witness, and each state is expanded once', async () => {
  const report = await reportOf('cube --set size=60');
  expect(report).toMatchObject({
    ...{ code: 0, verdict: 'HOLDS', strategy: 'parallel', workers: 2 },
    ...{ states: 61 ** 3, transitions: 3 * 60 * 61 ** 2, depth: 180, audit: { isWhole: false } },
    properties: [{ status: 'holds' }, { trace: { steps: { length: 20 } } }],
  });
  const [first, second] = report.threads.expansions;
  expect([first + second, second > 0]).toEqual([61 ** 3, true]);
});

test("a variant's shortest counterexample is not written to its recorded files", async () => {
  const { properties } = await reportOf('cube --variant tight');
  expect(properties[0].trace.steps).toHaveLength(40);
  expect(readdirSync(join(project, 'counterexamples/cube'))).toEqual(['parallel']);
});

test('the report says that a scope with liveness ran on one thread', async () => {
  const { code, out } = await check('live --set size=3');
  expect(code).toBe(0);
  expect(out.replaceAll(/\s+/g, ' ')).toContain(
    'It ran on one thread, as under --strategy bfs, because of liveness.',
  );
});

test.each([
  ['--max-seconds 2', 'time'],
  ['--memory 300', 'memory'],
])('%s ends the search with a report', { tags: ['full'] }, async (limit, stopped) => {
  expect(await reportOf(`cube --set size=90000 ${limit}`)).toMatchObject({
    code: 3,
    stopped,
    workers: 2,
  });
});

test('Ctrl-C ends the search with a report', { tags: ['full'] }, async () => {
  const report = await reportOf('talking --set size=90000', {}, interruptAt(/under way/));
  expect(report).toMatchObject({ code: 130, stopped: 'interrupted' });
  expect(report.depth).toBeGreaterThanOrEqual(50);
});

test('an endless function in a further thread is named, and Ctrl-C ends it', {
  tags: ['full'],
}, async () => {
  const { code, err } = await check('endless', {}, interruptAt(/has not returned/));
  expect(code).toBe(130);
  expect(err).toContain('endless: action "meet" did not return.');
});

test.each([
  ['greedy', 3, 'The JavaScript heap is out of memory at its limit of 128 MB'],
  ['dying', 70, 'a thread of the search exited with code 0 before it had a result'],
  ['impure', 2, 'Math.random'],
  ['drawn', 2, 'the value of offset in specs/cube.ts (spec drawn) differs between them'],
  ['twins', 2, 'cannot tell apart two Record classes with the name Record and the fields ["n"]'],
  ['unlisted', 2, "List them in the role's constants"],
  ['listed', 0, '(81 distinct states)'],
])('the model %s ends with exit code %i', async (name, expected, message) => {
  const { code, out, err } = await check(name, { NODE_OPTIONS: '--max-old-space-size=128' });
  expect((out + err).replaceAll(/\s+/g, ' ')).toContain(message);
  expect(code).toBe(expected);
});

// This limit counts pages that are writable but untouched, as the commit limit of Windows does.
test.runIf(process.platform === 'linux')(
  'four threads fit into 3 GB of writable memory',
  { tags: ['full'] },
  async () => {
    const command = [process.execPath, resolve('checker/commands/cli/holds.mjs'), 'check', 'cube'];
    const options = '--strategy parallel --workers 4 --set size=20 --format json'.split(' ');
    const limited = ['-c', 'ulimit -d 3145728 && exec "$@"', 'sh', ...command, ...options];
    const { out, err } = await ended(spawn('sh', limited, { cwd: project }));
    expect(JSON.parse(out), err).toMatchObject({ outcome: 'holds', states: 21 ** 3, workers: 4 });
  },
);

test('a machine with 256 cores gets no more threads than --workers allows', () => {
  const counts = [8, 256].map((cores) => defaultThreads({ cores, megabytes: 2 ** 20 }));
  expect(counts).toEqual([8, 64]);
});
