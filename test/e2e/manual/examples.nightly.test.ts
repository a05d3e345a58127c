/** Compiles the examples of the manual, runs them, and compares their output with the pages. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { exportedSpecs } from '../../../checker/language/spec/exported-specs.ts';
import type { Spec } from '../../../checker/language/spec/spec.ts';
import { allSpecs } from '../../support/all-specs.ts';
import {
  EXAMPLES,
  type Files,
  firstFiles,
  follow,
  importsFrom,
  isStrictPass,
  needsServer,
  pages,
  referencePages,
  wordsOf,
  write,
} from '../../support/pages.ts';
import { run } from '../../unit/commands/cli/fake-io.ts';
import { orderSagaSpec } from '../examples/order-saga/specs/order-saga.ts';

const folder = mkdtempSync(join('test', '.docs-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The path for a file of an example. Examples are not named `*.test.ts`, so that Vitest does not run them on their own. */
const placeOf = (path: string) => path.replace('.test.ts', '.ts');

const folders = new Map<string, string>();

/** Writes the files that a reader has into a folder, once, and returns it. */
function written(files: Files): string {
  const key = JSON.stringify([...files]);
  const known = folders.get(key);
  if (known !== undefined) return known;
  const place = join(folder, String(folders.size));
  folders.set(key, place);
  const own = [...files].map(([path, code]): [string, string] => [
    placeOf(path),
    path === EXAMPLES ? importsFrom('holds') + code : code,
  ]);
  write(place, new Map(own));
  return place;
}

const followed = [...pages].map(([page, text]) => ({
  page,
  ...follow(text, firstFiles),
}));

/** Imports some of the files that a reader has, by their paths. */
async function modulesOf(
  files: Files,
  isMeant: (path: string) => boolean,
): Promise<Readonly<Record<string, object>>> {
  const modules = [...files.keys()]
    .filter(isMeant)
    .map(async (path) => [path, await import(join(process.cwd(), written(files), placeOf(path)))]);
  return Object.fromEntries(await Promise.all(modules));
}

const specsOf = async (files: Files) =>
  exportedSpecs(await modulesOf(files, (path) => path.startsWith('specs/')));

async function expectStrictPass(name: string, specs: readonly Spec[]): Promise<void> {
  const { code, out } = await run(['check', name, '--strict'], specs);
  expect(out).toContain(`  HOLDS  ${name}, within these bounds`);
  expect(code, out).toBe(0);
}

// All files are written before the compiler looks at them. The tests among them become tests of this file.
for (const { files } of followed) {
  written(files);
  await modulesOf(files, (path) => path.startsWith('test/') && !needsServer(files.get(path) ?? ''));
}

describe.each(followed)('$page', ({ files, commands }) => {
  /** The traces that the page's earlier commands have saved. */
  let saved: readonly (readonly [string, string])[] = [];
  test.each(commands.filter(({ verdict, output }) => verdict ?? output))(
    '$line',
    async (example) => {
      const { line, files, verdict, output = '' } = example;
      const [, , command, name, ...words] = wordsOf(line);
      const isLog = command === 'log' || command === 'history';
      const module = await modulesOf(files, (path) => isLog && path === name);
      const log = Object.fromEntries(
        Object.entries(module).map(([path, one]) => [path, () => one]),
      );
      if (isStrictPass(example)) words.push('--strict');
      const {
        code,
        out,
        err,
        files: after,
      } = await run(
        [command, name, ...words].filter((word) => word !== undefined),
        isLog ? log : await specsOf(files),
        { files: new Map([...saved, ...files]) },
      );
      saved = [...after].filter(([path]) => /^counterexamples\/.*\//.test(path));
      if (verdict !== undefined) expect(out + err).toContain(`  ${verdict}  `);
      if (isStrictPass(example)) expect(code, out + err).toBe(0);
      let rest = out + err;
      for (const part of output.trim().split('…')) {
        expect(rest).toContain(part);
        rest = rest.slice(rest.indexOf(part) + part.length);
      }
    },
  );

  test('speaks of specs, variants and scopes that exist', async () => {
    const specs = [...allSpecs, ...(await specsOf(files))];
    const unknown = commands.filter(({ line }) => {
      const [, , , name = '', option, value = ''] = wordsOf(line.replace(/.* && /, ''));
      if (!/ check [a-z]/.test(line)) return false;
      const spec = specs.find((one) => one.name === name);
      const choices = { '--variant': spec?.variants, '--scope': spec?.scopes }[option ?? ''];
      return spec === undefined || (choices !== undefined && !Object.hasOwn(choices, value));
    });
    expect(unknown.map(({ line }) => line)).toEqual([]);
  });

  test('has examples that hold', async () => {
    const specs = exportedSpecs(await modulesOf(files, (path) => path === EXAMPLES));
    for (const { name } of specs) await expectStrictPass(name, specs);
  });
});

test('the examples are well typed with the settings of init', async () => {
  const { TSCONFIG } = await import(resolve('checker/commands/init/project/example.mjs'));
  // The manual tells those who use the globals of Node.js to add its types.
  const compilerOptions = { ...JSON.parse(TSCONFIG).compilerOptions, types: ['node'] };
  const places = [...folders.values()].map((place) => relative(folder, place));
  const include = [...places, '../../checker/**/*.d.ts'];
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, include }));
  // Each thread of the compiler would work out the types of Immutable.js for itself.
  const line = ['-p', folder, '--singleThreaded'];
  const { signal, stdout, stderr } = spawnSync('node_modules/.bin/tsc', line, { encoding: 'utf8' });
  // The sources of Holds need other settings, and a project sees only their declarations.
  const errors = stdout.replaceAll(/^checker\/.*\n( .*\n)*/gm, '') + stderr;
  expect({ signal, errors }).toEqual({ signal: null, errors: '' });
});

test('the model of the example service holds', async () => {
  await expectStrictPass('order-saga', [orderSagaSpec]);
});

for (const [page, text] of referencePages) {
  const { files } = follow(text, firstFiles);
  const paths = [...follow(text).files.keys()].filter((path) => path.startsWith('specs/'));
  test.each(paths)(`${page}: %s holds without warnings`, async (path) => {
    const specs = exportedSpecs(await modulesOf(files, (other) => other === path));
    expect(specs).toHaveLength(1);
    for (const { name } of specs) await expectStrictPass(name, specs);
  });
}
