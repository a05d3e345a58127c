import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { behaviour, leadsTo, spec, system, weak } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { folder, programOf, started } from '../../commands/cli/started.ts';
import { pricesOf } from './prices.ts';

const MEMORIES: Readonly<Record<string, string>> = {
  'a map with too coarse a key': `
    const cache = new Map<number, number>();
    const costOf = (a: number, b: number): number => {
      const known = cache.get(a + b) ?? a;
      cache.set(a + b, known);
      return known;
    };`,
  'all that were asked for': `
    const seen = new Set<string>();
    const costOf = (a: number, b: number): number => seen.add(\`\${a} \${b}\`).size % 9;`,
  'a clock under another name': `
    const { now } = Date;
    const costOf = (a: number, b: number): number => Math.floor(now() / 10) % 9;`,
};

describe('a function that depends on earlier calls is reported', () => {
  test.each(Object.keys(MEMORIES))('%s', { timeout: 60_000 }, async (name) => {
    const program = pricesOf(name.replaceAll(' ', '-'), MEMORIES[name] ?? '');
    for (const strategy of ['bfs', 'dfs']) {
      const { code, out, err } = await started(['prices', '--strategy', strategy], program);
      expect({ code, out }).toEqual({ code: 2, out: '' });
      expect(err).toMatch(
        /^prices: .*pay.*\n(.*\n)+.*(A model must be pure|The model may be impure)/,
      );
    }
  });
});

/** By variable: an object of the module, and what a property does with it. */
const OBJECTS: Readonly<Record<string, readonly [made: string, change: string]>> = {
  buffer: ['new DataView(new ArrayBuffer(8))', 'buffer.setInt8(0, at)'],
  date: ['new Date(0)', 'date.setTime(at)'],
  headers: ['new Headers()', "headers.set('last', String(at))"],
  hiding: [
    'new Proxy({ last: 0 }, { ownKeys: () => [], getOwnPropertyDescriptor: () => undefined })',
    'hiding.last = at',
  ],
  list: ['List([1, 2]).asMutable()', 'list.set(1, at)'],
  map: ['Map<string, number>().asMutable()', "map.set('last', at)"],
  query: ['new URLSearchParams()', "query.set('last', String(at))"],
  record: ['Record({ last: 0 })().asMutable()', "record.set('last', at)"],
  seen: ['new WeakSet()', 'seen.add({ at })'],
  url: ["new URL('file:///')", 'url.hash = String(at)'],
  weak: ['new WeakMap<object, number>()', 'weak.set({}, at)'],
};

test('objects without fields, and files, can also hold hidden state', async () => {
  const file = join(folder, 'memory.txt');
  const variables = Object.entries(OBJECTS);
  const specs = programOf(
    `import { readFileSync, writeFileSync } from 'node:fs';
    import { List, Map, Record } from 'immutable';
    import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    const make = (name: string, ask: (at: number) => unknown) =>
      spec(system({ name, define: () => behaviour({ at: 0 }, { go: ({ at }) => at < 3 && { at: at + 1 } }) }), {
        about: name,
        properties: [invariant('it is so', ({ at }) => ask(at) !== null)],
      });
    ${variables.map(([name, [made]]) => `const ${name} = ${made};`).join('\n')}
    // What a proxy of a Set returns may throw.
    const proxy = new Proxy(new Set(), {});
    const strict = new Proxy({}, { get(_, name) { throw new Error(String(name)); } });
    export const specs = [
      ${variables.map(([name, [, change]]) => `make('of-${name}', (at) => { ${change}; }),`).join('\n')}
      make('of-proxies', (at) => at > 3 && [proxy, strict]),
      make('of-file', (at) => {
        writeFileSync('${file}', \`\${at}\`);
        return readFileSync('${file}', 'utf8');
      }),
    ];`,
    'objects',
  );
  const { code, out, err } = await started([specs]);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  const told = out.replaceAll(/\s+/g, ' ').matchAll(/The model changes (the file|\w+)/g);
  expect(Array.from(told, ([, name]) => name).sort()).toEqual(
    [...Object.keys(OBJECTS), 'the file'].sort(),
  );
});

test('clocks and random numbers are rejected in one rare state, also if a module has saved their functions', {
  timeout: 60_000,
}, async () => {
  const specs = programOf(
    `import { randomUUID } from 'node:crypto';
    import { freemem } from 'node:os';
    import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    const { random } = Math;
    const weekday = new Intl.DateTimeFormat('en', { weekday: 'long' });
    const make = (name: string, ask: () => unknown) =>
      spec(system({ name, define: () => behaviour({ at: 0 }, { go: ({ at }) => at < 9 && { at: at + 1 } }) }), {
        about: name,
        properties: [invariant('it is so', ({ at }) => at !== 7 || ask() !== 0)],
      });
    export const dice = make('dice', random);
    export const memory = make('memory', () => freemem());
    export const names = make('names', () => randomUUID());
    export const processes = make('processes', () => process.pid);
    export const days = make('days', () => weekday.format());`,
    'saved',
  );
  const { code, err } = await started([specs]);
  expect(code).toBe(2);
  expect(err).toMatch(/uses os\.freemem.*\n {2}at .*saved\.ts:12\n/);
  expect(err.replaceAll(/\. A model must be pure.*(\n {2}at .*)+/g, '').split('\n')).toEqual([
    'days: property "it is so" uses the current date, through Intl.DateTimeFormat',
    'dice: property "it is so" uses Math.random',
    'memory: property "it is so" uses os.freemem',
    'names: property "it is so" uses crypto.randomUUID',
    'processes: property "it is so" uses process.pid',
    '',
  ]);
});

test('a function whose hidden state matters only far from the initial states is reported', {
  timeout: 60_000,
}, async () => {
  const program = programOf(
    `import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    const seen = new Set<number>();
    const isNew = (sum: number) => seen.size < seen.add(sum).size;
    const grid = system({
      name: 'grid',
      define: () =>
        behaviour({ a: 0, b: 0 }, { right: ({ a }) => a < 63 && { a: a + 1 }, up: ({ b }) => b < 64 && { b: b + 1 } }),
    });
    const properties = [invariant('the end is new', ({ a, b }) => isNew(a + b) || a + b < 127)];
    void runHere('check', [spec(grid, { about: 'a grid', properties })]);`,
    'grid',
  );
  const { code, out, err } = await started(['grid'], program);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toMatch(
    /^grid: property "the end is new" returned different results for the same input\.\n(.*\n)+A model must be pure/,
  );
});

test('a function that numbers values when it first meets them is reported', {
  timeout: 60_000,
}, async () => {
  const program = programOf(
    `import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    import { behaviour, forEach, invariant, spec, system } from '${resolve('checker/index.ts')}';
    const numbers = new Map<string, number>();
    const numberOf = (word: string) => numbers.get(word) ?? numbers.set(word, numbers.size).get(word)!;
    const words = system({
      name: 'words',
      define: () =>
        behaviour({ last: -1 }, { say: forEach(['a', 'b', 'c'], (_, word) => ({ last: numberOf(word) })) }),
    });
    const isLow = invariant('the last is low', ({ last }) => last < 3);
    void runHere('check', [spec(words, { about: 'words', properties: [isLow] })]);`,
    'words',
  );
  const { code, err } = await started(['words'], program);
  expect(code).toBe(2);
  expect(err).toMatch(/^words: say a depends on earlier calls of the model/);
});

test.each([
  ['a property of steps', "stepInvariant('it is so', ({ a, b }) => first(a + b, a) < 2)"],
  [
    'the map of a refinement',
    "refines('it is so', still, { map: ({ a, b }) => ({ at: a + b < 2 ? 0 : first(a + b, a) }) })",
  ],
])('a function is reported: %s', { timeout: 60_000 }, async (name, property) => {
  const program = programOf(
    `import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    import { behaviour, refines, spec, stepInvariant, system } from '${resolve('checker/index.ts')}';
    const answers = new Map<number, number>();
    const first = (sum: number, a: number) => answers.get(sum) ?? answers.set(sum, a).get(sum)!;
    const still = system({ name: 'still', define: () => behaviour({ at: 0 }, {}) });
    const grid = system({
      name: 'grid',
      define: () =>
        behaviour({ a: 0, b: 0 }, { up: ({ b }) => b < 4 && { b: b + 1 }, right: ({ a }) => a < 4 && { a: a + 1 } }),
    });
    void runHere('check', [spec(grid, { about: 'a grid', properties: [${property}] })]);`,
    name.replaceAll(' ', '-'),
  );
  const { code, err } = await started(['grid'], program);
  expect(code).toBe(2);
  expect(err).toMatch(/^grid: property "it is so" depends on earlier calls of the model/);
});

const DEEP: Readonly<Record<string, { readonly model: string; readonly names: RegExp }>> = {
  'a cache that is wrong only in the last days': {
    model: `
      const known = new Map<string, boolean>();
      const isAllowed = (shop: string, day: number): boolean => {
        const answer = known.get(shop) ?? !(shop === 'open' && day >= 20);
        known.set(shop, answer);
        return answer;
      };
      const shop = system({
        name: 'shop',
        define: () =>
          behaviour({ day: 0, at: 'closed' }, {
            sleep: ({ day }) => day < 30 && { day: day + 1 },
            turn: ({ at }) => ({ at: at === 'open' ? 'closed' : 'open' }),
          }),
      });
      const property = invariant('open when allowed', ({ at, day }) => isAllowed(at, day));`,
    names: /^shop: property "open when allowed" depends on earlier calls of the model/,
  },
  'a set of the module that a crash should have emptied': {
    model: `
      const { role, protocol, step, send, sendAll } = vocabulary<{ readonly kind: 'buy' | 'ticket' }, 'seller' | 'client'>();
      const seen = new Set<unknown>();
      const seller = role<number>({
        initial: () => 0,
        on: {
          buy: (sold, { from }) => {
            if (seen.size > 0 && !seen.has(from)) return false;
            seen.add(from);
            return step(sold + 1, send(from, { kind: 'ticket' }));
          },
        },
      });
      const client = role<'idle' | 'asked' | 'has'>({
        initial: () => 'idle',
        actions: { buy: (at, { all }) => at === 'idle' && step('asked', sendAll(all('seller'), { kind: 'buy' })) },
        on: { ticket: () => step('has') },
      });
      const shop = protocol({
        name: 'shop',
        roles: () => ({ seller: { count: 1, role: seller }, client: { count: 2, role: client } }),
      });
      const property = invariant('one has it', ({ client }) => client.count((at) => at === 'has') < 2);`,
    names: /^shop: seller: receives buy from client-\d depends on earlier calls of the model/,
  },
  'an invariant that is remembered for each number of tickets': {
    model: `
      const { role, protocol, step, send, sendAll } = vocabulary<{ readonly kind: 'buy' | 'ticket' }, 'seller' | 'client'>();
      const seller = role<{ readonly sold: number }>({
        initial: () => ({ sold: 0 }),
        on: { buy: ({ sold }, { from }) => step({ sold: sold + 1 }, send(from, { kind: 'ticket' })) },
      });
      const client = role<{ readonly at: 'idle' | 'asked' | 'inside' | 'gone' }>({
        initial: () => ({ at: 'idle' }),
        actions: {
          buy: ({ at }, { all }) => at === 'idle' && step({ at: 'asked' }, sendAll(all('seller'), { kind: 'buy' })),
          leave: ({ at }) => at === 'inside' && step({ at: 'gone' }),
        },
        on: { ticket: () => step({ at: 'inside' }) },
      });
      const shop = protocol({
        name: 'shop',
        roles: () => ({ seller: { count: 1, role: seller }, client: { count: 3, role: client } }),
      });
      const known = new Map<number, boolean>();
      const remembered = (sold: number, holds: () => boolean): boolean => {
        const answer = known.get(sold) ?? holds();
        known.set(sold, answer);
        return answer;
      };
      const property = invariant('one is inside', ({ seller, client }) =>
        remembered(seller.first()?.sold ?? 0, () => client.count(({ at }) => at === 'inside') < 2));`,
    names: /^shop: property "one is inside" reads at only in its first call, so it caches/,
  },
};

test.each(Object.entries(DEEP))(
  'in a deep state a function is reported: %s',
  {
    timeout: 60_000,
  },
  async (name, { model, names }) => {
    const program = programOf(
      `import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    import { behaviour, invariant, spec, system, vocabulary } from '${resolve('checker/index.ts')}';
    ${model}
    void runHere('check', [spec(shop, { about: 'a shop', properties: [property] })]);`,
      name.replaceAll(' ', '-'),
    );
    const { code, err } = await started(['shop'], program);
    expect(code).toBe(2);
    expect(err).toMatch(names);
  },
);

test('a liveness condition with hidden state is reported', async () => {
  const seen = new Set<number>();
  const grid = system({
    name: 'grid',
    define: () =>
      behaviour(
        { a: 0, b: 0 },
        {
          right: ({ a }) => a < 4 && { a: a + 1 },
          up: ({ b }) => b < 4 && { b: b + 1 },
        },
      ),
  });
  const isSeen = (a: number, b: number) => {
    if (b === 4) seen.add(a);
    return seen.has(a) || seen.has(a - 1);
  };
  const one = spec(grid, {
    about: 'a grid',
    properties: [
      leadsTo(
        'it is seen',
        ({ a }) => a === 2,
        ({ a, b }) => isSeen(a, b),
        { fairness: weak('right') },
      ),
    ],
  });
  await expect(checkConfiguration(configure(one), searching('bfs'))).rejects.toThrow(
    /^grid: .* property "it is seen".*\nThere are two possible causes\. The model may be impure/,
  );
});
