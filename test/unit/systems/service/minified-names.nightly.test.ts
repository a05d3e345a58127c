import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type BuildOptions, buildSync } from 'esbuild';
import { afterAll, expect, test } from 'vitest';

// Vitest loads what is there as it is.
const folder = mkdtempSync(join('node_modules', '.minified-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** A service whose state has a Record of the type that is written in its code. */
const serviceWith = (types: string) => `
  import * as Immutable from 'immutable';
  import { Record } from 'immutable';
  import { coreOf } from '../../checker/systems/service/core-of.ts';
  import { reachable, spec, vocabulary } from '../../checker/index.ts';
  ${types}
  const { role, protocol, step } = vocabulary();
  const roleOf = (initial) => ({ count: 1, role: role({ initial, actions: { stay: (local) => step(local) } }) });
  const model = protocol({ name: 'shop', roles: () => ({ shop: roleOf(() => New()), client: roleOf(() => 0) }) });
  const shop = spec(model, { about: 'a shop', properties: [reachable('it is there', () => true)] });
  const never = ['loss', 'duplication', 'crash', 'restart'];
  export const start = (role) => coreOf(model, shop, role, { never });
`;

let builds = 0;

/** Builds the service, and returns its function that starts a process of a role. */
async function built(types: string, options: BuildOptions) {
  const outfile = resolve(folder, `${++builds}.mjs`);
  const stdin = { contents: serviceWith(types), resolveDir: folder };
  buildSync({ stdin, outfile, bundle: true, format: 'esm', platform: 'node', ...options });
  const { start } = await import(outfile);
  return start;
}

const ACCOUNT = 'class Account extends Record({ paid: 0 }) {} const New = () => new Account();';
const SHORT = 'class Tx extends Record({ paid: 0 }) {} const New = () => new Tx();';

/** Types of Records without a name. */
const UNNAMED = {
  'a class': ACCOUNT,
  'a class with more code': `class Account extends Record({ paid: 0 }) {
    get isPaid() { return this.paid > 0; }
  }
  const New = () => new Account();`,
  'a class of a class': `const Base = Record({ paid: 0 }); class Account extends Base {}
  const New = () => new Account();`,
  'a class by another import':
    'class Account extends Immutable.Record({ paid: 0 }) {} const New = () => new Account();',
};

const MADE_UP = /^the Record type with the fields paid was named ".{1,3}" by the minifier/;

test.each(Object.entries(UNNAMED))('%s is rejected in a minified build', async (_, types) => {
  // Immutable.js may also stay outside of the build.
  for (const external of [[], ['immutable']]) {
    const start = await built(types, { minify: true, external });
    expect(() => start('shop')).toThrow(MADE_UP);
    // It neither stores nor sends such a Record.
    expect(start('client').first.next).toBe(0);
  }
});

/** How other minifiers write `extends(0,e.Record)({paid:0}){`. */
const FORMS = {
  Terser: 'extends($1){',
  Rolldown: 'extends $1{',
};

test.each(Object.entries(FORMS))('a class as %s writes it is rejected', async (_, form) => {
  await built(ACCOUNT, { minify: true });
  const text = readFileSync(resolve(folder, `${builds}.mjs`), 'utf8');
  const other = text.replace(/extends(\(0,[\w$]+\.Record\)\(\{paid:0\}\))\{/, form);
  expect(other).not.toBe(text);
  const file = resolve(folder, `${++builds}.mjs`);
  writeFileSync(file, other);
  const { start } = await import(file);
  expect(() => start('shop')).toThrow(MADE_UP);
});

test('a Record without a class is rejected if the minifier has named the function in Immutable.js', async () => {
  const start = await built('const New = Record({ paid: 0 });', { minify: true });
  expect(() => start('shop')).toThrow(MADE_UP);
});

test.each([
  ['a name that stays', { minify: true }, ACCOUNT.replace('})', "}, 'Account')")],
  ['a short name that stays', { minify: true }, SHORT.replace('})', "}, 'Tx')")],
  ['a build that keeps names', { minify: true, keepNames: true }, ACCOUNT],
  ['a build that keeps short names', { minify: true, keepNames: true }, SHORT],
  ['a build that only leaves out spaces', { minifyWhitespace: true, minifySyntax: true }, SHORT],
  ['a build that is not minified', {}, SHORT],
  [
    'a short import',
    {},
    SHORT.replace('Record', 'I.Record').replace('class', 'const I = Immutable; class'),
  ],
] as const)('a Record is stored by its name with %s', async (_, options, types) => {
  const { write, read, first } = (await built(types, options))('shop');
  expect(write(first.next)).toEqual({ '#record': /Account|Tx/.exec(types)?.[0], paid: 0 });
  expect(read({ '#record': 'le', paid: 2 }).paid).toBe(2);
});
