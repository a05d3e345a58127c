import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, started } from '../../unit/commands/cli/started.ts';

// What only the command can do with roles: name lines, load the program again, and search in other processes and on disk.

/** Checks a protocol of one role, whose declaration begins in line 3. */
function checked(declaration: string, ...options: string[]) {
  const place = mkdtempSync(join(folder, 'role-'));
  const code = `import { invariant, spec, vocabulary } from '${resolve('checker/index.ts')}';
const { role, mutableRole, protocol, step } = vocabulary();
${declaration}
export const one = spec(protocol({ name: 'one', roles: () => ({ node: { count: 2, role: node } }) }), {
  about: 'one role',
  scopes: { calm: {}, crashing: { crash: 1, restart: 1 } },
  properties: [invariant('small', ({ node }) => node.every(({ items }) => items.length < 9))],
});`;
  writeFileSync(join(place, 'one.ts'), code);
  return started(['one.ts', ...options], 'check', {}, place);
}

const BOTH = 'Use Immutable.js collections.*declare the role with mutableRole';

test.each([
  [
    'a native Map',
    'initial: () => ({ items: new Map() })',
    `at .items is an instance of Map. ${BOTH}`,
  ],
  [
    'a class instance',
    'actions: { add: () => step({ items: [new (class Entry {})()] }) }',
    `instance of Entry. ${BOTH}`,
  ],
  [
    'a mutation',
    'actions: { add: (local) => local.items.push(1) && step(local) }',
    'Return a new value instead.*mutableRole',
  ],
  [
    'an async handler',
    'on: { ping: async (local) => step(local) }',
    '"ping" of role node is async.*inEveryOrder',
  ],
])('%s in a pure role is rejected with its line and the remedies', async (_, part, message) => {
  const initial = part.startsWith('initial') ? '' : 'initial: () => ({ items: [] }),';
  const { code, err } = await checked(
    `const node = role({ ${initial}\n${part} });`,
    '--scope',
    'calm',
  );
  expect(err.replaceAll(/\s+/g, ' ')).toMatch(new RegExp(`${message}.* at .*one\\.ts:4\\b`));
  expect(code).toBe(2);
});

/** The cache makes Holds evaluate deep states in a fresh copy of the program, which has not created an Entry yet. */
const CACHING = `const cache = new Map();
const double = (n) => cache.get(n) ?? cache.set(n, 2 * n).get(n);
class Entry { constructor(n) { this.n = n; } next() { return new Entry(double(this.n)); } }
class Log { items = []; add() { this.items.push(this.items.at(-1)?.next() ?? new Entry(1)); } }
const node = mutableRole({
  initial: () => new Log(),
  view: 'object',
  durable: ['items'],
  actions: { add(log, { when }) { when(log.items.length < 3); log.add(); } },
});`;

// Each of two logs has 0 to 3 entries. With faults, there are also two ways to be down and one to have restarted.
test.each([
  ['in workers', ['--workers', '2'], 16 + 64],
  ['on disk', ['--scope', 'crashing', '--disk', 'states'], 64],
])('classes survive a fresh copy of the program, %s', async (_, options, states) => {
  const { code, out, err } = await checked(CACHING, '--format', 'json', ...options);
  expect(code, err).toBe(0);
  expect(JSON.parse(out)).toMatchObject({ outcome: 'holds', states });
  expect(out).toContain('hidden-state');
});

test('a counter in a package makes a replayed role impure, and the error names freshModules', async () => {
  const ids = join(folder, 'node_modules', 'ids');
  mkdirSync(ids, { recursive: true });
  writeFileSync(join(ids, 'index.js'), 'let count = 0; exports.nextId = () => count++;');
  const { code, err } = await checked(`import { nextId } from 'ids';
const node = mutableRole({
  replay: true,
  initial: () => ({ items: [] }),
  view: ({ items }) => ({ items }),
  actions: { add(me, { when }) { when(me.items.length < 1); me.items.push(nextId()); } },
});`);
  expect(err).toContain('such as a counter for ids, load it with freshModules in initial');
  expect(code).toBe(2);
});

test('a handle to WebAssembly memory is rejected in a few lines, with the advice to replay', async () => {
  const { code, err } =
    await checked(`const pointer = new WebAssembly.Global({ value: 'i32', mutable: true });
const node = mutableRole({ initial: () => ({ items: [], handle: pointer.value++ }) });`);
  expect(err).toMatch(/\n {2}at .*:\d+\n$/);
  expect(err.split('\n')[0]).toBe(
    'one: initial of role node returned different results for the same input. Its object probably has state that a copy loses, such as a handle to WebAssembly memory. Give the role replay: true and a view function, so that Holds repeats its inputs instead of copying it.',
  );
  expect(code).toBe(2);
});
