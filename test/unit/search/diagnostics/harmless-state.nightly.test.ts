import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, programOf, started } from '../../commands/cli/started.ts';
import { pricesOf } from './prices.ts';

const HARMLESS: Readonly<Record<string, readonly [variable: string, costOf: string]>> = {
  'a cache whose key has everything': [
    'cache in \\S*everything.ts',
    `const cache = new Map<number, number>();
    const costOf = (a: number, b: number): number => {
      const cost = cache.get(9 * a + b) ?? Math.min(a, b);
      cache.set(9 * a + b, cost);
      return cost;
    };`,
  ],
  'a variable of a closure': [
    'last',
    `const costs = () => {
      let last = 0;
      return (a: number, b: number) => {
        if (a === 3 && b === 3) last = 1;
        return 2;
      };
    };
    const costOf = costs();`,
  ],
  'a variable that a function of the module uses': [
    'known in \\S*uses.ts',
    `const known = new Set<number>();
    function costOf(a: number, b: number): number {
      return known.add(9 * a + b).size > 0 ? 1 : 2;
    }`,
  ],
  'the environment': [
    'process.env',
    `const costOf = (a: number, b: number): number =>
      a + b === 8 && (process.env['IS_DONE'] = 'yes') ? 1 : 2;`,
  ],
  'the global object': [
    'globalThis',
    `const costOf = (a: number, b: number): number =>
      a + b === 8 && Object.assign(globalThis, { isDone: true }) ? 1 : 2;`,
  ],
  'a private field': [
    '#known',
    `class Costs {
      readonly #known = new Map<number, number>();
      of(a: number, b: number): number {
        return this.#known.set(9 * a + b, 1).get(9 * a + b)!;
      }
    }
    const costs = new Costs();
    const costOf = (a: number, b: number): number => costs.of(a, b);`,
  ],
  'a variable that a method uses': [
    'sums in \\S*uses.ts',
    `const sums = new Set<number>();
    class Costs {
      of(a: number, b: number): number {
        return sums.add(a + b).size > 0 ? 1 : 2;
      }
    }
    const costs = new Costs();
    const costOf = (a: number, b: number): number => costs.of(a, b);`,
  ],
  'what a WeakMap has for an object': [
    'hidden in \\S*object.ts',
    `const hidden = new WeakMap<object, Set<number>>();
    const costs = {};
    hidden.set(costs, new Set());
    const costOf = (a: number, b: number): number => (hidden.get(costs)!.add(a + b).size > 0 ? 1 : 2);`,
  ],
  'a private field of a package': [
    '#counts',
    `import { Counts } from 'counts';
    const counts = new Counts();
    const costOf = (a: number, b: number): number => (counts.add(9 * a + b) > 0 ? 1 : 2);`,
  ],
  'what a function is bound to': [
    '\\[\\[BoundThis\\]\\]',
    `function cost(this: Set<number>, a: number, b: number): number {
      return this.add(9 * a + b).size > 0 ? 1 : 2;
    }
    const costOf = cost.bind(new Set());`,
  ],
  'a generator': [
    'n',
    `const numbers = (function* () {
      for (let n = 0; ; n++) yield n;
    })();
    const costOf = (a: number, b: number): number => (a === 3 && b === 3 && numbers.next() ? 1 : 2);`,
  ],
  'a cache in a closure that has a function of Node.js': [
    'pairs',
    `import { types } from 'node:util';
    const costs = (isBytes: (value: unknown) => boolean) => {
      const pairs = new Set<number>();
      return (a: number, b: number) => (isBytes(pairs.add(9 * a + b)) ? 1 : 2);
    };
    const costOf = costs(types.isUint8Array);`,
  ],
  'a static field': [
    'Costs in \\S*static-field.ts',
    `class Costs {
      static readonly known: Record<number, number> = {};
      static of = (a: number, b: number): number => (Costs.known[9 * a + b] ??= 1);
    }
    const costOf = (a: number, b: number): number => Costs.of(a, b);`,
  ],
};

/** A package for the programs of this file. */
const counts = join(folder, 'node_modules/counts');
mkdirSync(counts, { recursive: true });
writeFileSync(
  join(counts, 'index.js'),
  `class Keeping {
    #counts = [];
    add(one) {
      return this.#counts.push(one);
    }
  }
  exports.Counts = class extends Keeping {};`,
);

test.each(Object.entries(HARMLESS))(
  'a variable that a model changes outside its state is named, even if no result depends on it: %s',
  { timeout: 60_000 },
  async (name, [variable, costOf]) => {
    const { code, out, err } = await started(
      ['prices'],
      pricesOf(name.replaceAll(' ', '-'), costOf),
    );
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(
      new RegExp(`hidden-state: .* The model changes ${variable},`),
    );
  },
);

test('a model may reach buffers that WebAssembly has detached', async () => {
  const costOf = `const memory = new WebAssembly.Memory({ initial: 1 });
    const views = [new Uint8Array(memory.buffer), new DataView(memory.buffer), memory.buffer];
    memory.grow(1);
    const costOf = (a: number): number => a + views.length;`;
  expect(await started(['prices'], pricesOf('detached', costOf))).toMatchObject({
    code: 0,
    err: '',
  });
});

test('a harmless cache is accepted in a variant, whose original is searched for one property', async () => {
  const program = programOf(
    `import { runHere } from '${resolve('checker/commands/cli/node.ts')}';
    import { behaviour, integer, invariant, reachable, spec, system } from '${resolve('checker/index.ts')}';
    const cache = new Map<number, number>();
    const next = (n: number) => cache.get(n) ?? cache.set(n, n + 1).get(n)!;
    const counter = system({
      name: 'counter',
      parameters: { most: integer(2, { from: 1, to: 5 }) },
      define: ({ most }) => behaviour({ n: 0 }, { up: ({ n }) => n < most && { n: next(n) } }),
    });
    void runHere('check', [spec(counter, {
      about: 'a counter',
      properties: [invariant('small', ({ n }) => n < 3), reachable('one', ({ n }) => n === 1)],
      variants: { big: { set: { most: 4 }, violates: 'small' } },
    })]);`,
    'variant-with-cache',
  );
  const args = ['counter', '--variant', 'big', '--format', 'json'];
  const { code, out } = await started(args, program, {}, folder);
  expect(code).toBe(1);
  expect(JSON.parse(out)).toMatchObject({
    outcome: 'violated',
    diagnostics: [{ code: 'hidden-state' }],
  });
});
