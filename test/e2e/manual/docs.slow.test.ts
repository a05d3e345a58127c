import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { buildCommand } from '../../../checker/commands/cli/options.ts';
import {
  fileNameOf,
  folderOf,
} from '../../../checker/commands/result-files/counterexample-files.ts';
import { exportedSpecs } from '../../../checker/language/spec/exported-specs.ts';
import type { Spec } from '../../../checker/language/spec/spec.ts';
import { allSpecs } from '../../support/all-specs.ts';
import {
  anchorsIn,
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
import { entriesIn } from '../../support/source-files.ts';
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

test.each([
  ...new Set([
    ...pages.keys(),
    'ARCHITECTURE.md',
    'counterexamples/textbook-claims-checked.md',
    ...entriesIn('checker').filter((path) => path.endsWith('.md')),
  ]),
])('%s links to files and headings that exist', (page) => {
  const prose = readFileSync(page, 'utf8').replaceAll(/^```.*?^```$|`[^`\n]*`/gms, '');
  const links = prose.matchAll(/\]\((?!https:)([^)#]*)(?:#([^)]*))?\)/g);
  const broken = [...links].filter(([, path, anchor]) => {
    const target = path ? join(dirname(page), path) : page;
    if (!existsSync(target)) return true;
    return anchor !== undefined && !anchorsIn(readFileSync(target, 'utf8')).includes(anchor);
  });
  expect(broken.map(([link]) => link)).toEqual([]);
});

test('the examples are well typed with the settings of init', {
  tags: ['full'],
  timeout: 120_000,
}, async () => {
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

test.each([...firstFiles])('%s fits on a screen, as the protocol tutorial says', (_, code) => {
  expect(code.trim().split('\n').length).toBeLessThanOrEqual(40);
});

test('the model of the example service holds', async () => {
  await expectStrictPass('order-saga', [orderSagaSpec]);
});

const manual = [...pages].filter(([path]) => /^docs\/(?!skills\/).*\//.test(path));

test('the indexes of the manual and of the API link to every page', () => {
  const index = `${pages.get('docs/README.md')}${pages.get('docs/reference/api-reference.md')}`;
  expect(
    manual.map(([path]) => basename(path)).filter((name) => !index.includes(`${name})`)),
  ).toEqual([]);
});

test.each(manual)('%s is named after its title', (path, text) => {
  expect(basename(path, '.md')).toBe(fileNameOf(text.split('\n', 1).join()));
});

/** The ways in which a report, a source file or the skill names a page, and perhaps one of its sections. */
const MENTIONS = [
  /manualPage\(\s*'(?<page>.*?)',?\s*\)(?:\}#(?<anchor>[\w-]+))?/g,
  /(?:"(?<title>[^"$]+)" in )?\bdocs\/(?<page>[\w/-]+)\.md(?:#(?<anchor>[\w-]+))?/g,
];
const MENTION_IN_SKILL = /(?:"(?<title>[^"]+)" in )?`(?<page>[\w-]+\/[\w-]+)\.md`/g;

/** The pages and sections that a text names, but that the manual lacks. */
const missingIn = (text: string, mention: RegExp): readonly string[] =>
  [...text.matchAll(mention)].flatMap(({ groups: { page, title, anchor } = {} }) => {
    const path = `docs/${page}.md`;
    const content = pages.get(path);
    if (content === undefined) return [path];
    const section = title === undefined ? anchor : anchorsIn(`# ${title}`)[0];
    return section === undefined || anchorsIn(content).includes(section)
      ? []
      : `${path}#${section}`;
  });

test('the pages and sections that the skill names exist', () => {
  expect(missingIn(pages.get('docs/skills/holds/SKILL.md') ?? '', MENTION_IN_SKILL)).toEqual([]);
});

test('the pages and sections that reports and sources name exist', () => {
  const missing = ['checker', 'models', 'specs', 'counterexamples']
    .flatMap(entriesIn)
    .filter((path) => /\.(ts|mjs|md)$/.test(path))
    .map((path) => readFileSync(path, 'utf8'))
    .flatMap((text) => MENTIONS.flatMap((mention) => missingIn(text, mention)));
  // The exception is a page of the user's own project.
  expect([...new Set(missing)]).toEqual(['docs/specs.md']);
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

test('docs/reference/command-line-reference.md has every option, and no other', () => {
  // The first cell of a row, and the options in it.
  const cells = [
    ...(pages.get('docs/reference/command-line-reference.md') ?? '').matchAll(/^\| (`--.*?) \|/gm),
  ];
  const told = cells.flatMap(([, cell = '']) => [...cell.matchAll(/`(.*?)`/g)]);
  const real = buildCommand('check')
    .options.filter(({ hidden }) => !hidden)
    .map(({ flags }) => flags.replace('|', '\\|'));
  expect(told.map(([, flags]) => flags).sort()).toEqual(real.sort());
});

test('the catalogue links to every spec once', () => {
  const page = pages.get('docs/reference/catalogue.md') ?? '';
  expect(page.match(/\[\S+\]\(\S+\/counterexamples\/.*?\)/g)?.sort()).toEqual(
    allSpecs.map(({ name }) => `[${name}](../../${folderOf(name)})`).sort(),
  );
});
