import { expect } from 'vitest';
import { type interruptAt, started } from '../../commands/cli/started.ts';
import { CHECKER, projectWith } from '../../loading/door.ts';

// The command has the thread id 1, and the first thread of its search has 2.
export const project = projectWith({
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

export const check = (args: string, env = {}, meanwhile?: ReturnType<typeof interruptAt>) =>
  started(`${args} --strategy parallel --workers 2`.split(' '), 'check', env, project, meanwhile);

export async function reportOf(...[args, ...rest]: Parameters<typeof check>) {
  const { code, out, err } = await check(`${args} --format json`, ...rest);
  expect(out, err).not.toBe('');
  return { code, ...JSON.parse(out) };
}
