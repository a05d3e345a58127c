// A stale bundle would give the verdict of a program that no longer exists. `bundled-script.slow.test.ts` runs the cache in the command.
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { folder } from '../commands/cli/started.ts';

const { ScriptCache } = await import(resolve('checker/loading/script-cache.mjs'));
const { lookupPathsOf } = await import(resolve('checker/loading/modules/lookup-paths.mjs'));

const PROGRAM = 'models/program.ts';
const PACKAGE = 'node_modules/dep/index.js';

/** The imports of the program, as the bundler reports them. */
const IMPORTS = [
  { original: './helper', path: 'models/helper/index.ts' },
  { original: 'dep', path: PACKAGE },
];
const SOURCES = [PROGRAM, ...IMPORTS.map(({ path }) => path)];

let project = '';
const at = (path: string) => join(project, path);

function write(path: string, text = 'new'): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
}

beforeEach(() => {
  project = realpathSync(mkdtempSync(join(folder, 'cached-')));
  for (const path of SOURCES) write(path, 'old');
  for (const path of ['package.json', 'node_modules/dep/package.json']) write(path, '{}');
});

const find = () => new ScriptCache(at('cache')).find('name');

/** Offers a script to the cache, and returns what it then has. The bundling has begun long after the last edit. */
function store(): unknown {
  const startedAt = Date.now() + 60_000;
  const lookups = IMPORTS.flatMap((imported) => lookupPathsOf(at(PROGRAM), imported, project));
  new ScriptCache(at('cache')).store('name', 'script', SOURCES.map(at), startedAt, lookups);
  return find();
}

function expectMissAfter(change: () => void): void {
  expect(store()).toBe('script');
  change();
  expect(find()).toBeUndefined();
}

describe('a bundle is outdated', () => {
  test.each([
    ...SOURCES,
    'package.json',
    'node_modules/dep/package.json',
    'models/package.json',
    'tsconfig.json',
    'models/jsconfig.json',
    'models/helper.ts',
    'models/node_modules/dep/index.js',
  ])('after a write to %s', (path) => expectMissAfter(() => write(path)));

  test('after an edit that keeps the size and the time', () => {
    const { atime, mtime } = statSync(at(PROGRAM));
    expectMissAfter(() => {
      write(PROGRAM);
      utimesSync(at(PROGRAM), atime, mtime);
    });
  });

  test('after the deletion of a module', () => expectMissAfter(() => rmSync(at(PROGRAM))));

  test.each([
    ['tsconfig.json', '"paths": { "dep": ["./src/near.ts"] }', 'src/near.ts'],
    [
      'tsconfig.json',
      '"paths": { "*": ["./none/*", "./src/*"] } /* a comment */,',
      'src/dep/index.ts',
    ],
    ['jsconfig.json', '"baseUrl": "src"', 'src/dep.js'],
  ])('if %s has %s, and %s shadows a package', (config, options, path) => {
    write(config, `{ "compilerOptions": { ${options} } }`);
    expectMissAfter(() => write(path));
  });

  test.skipIf(process.platform === 'win32').each(['/index.ts', ''])(
    'if helper%s becomes a link to an equal module, whose imports mean other files',
    (linked) => {
      write('other/helper/index.ts', 'old');
      expectMissAfter(() => {
        rmSync(at(`models/helper${linked}`), { recursive: true });
        symlinkSync(at(`other/helper${linked}`), at(`models/helper${linked}`));
      });
    },
  );

  test('if it is damaged', () =>
    expectMissAfter(() => {
      const entry = `cache/${readdirSync(at('cache'))[0]}`;
      write(entry, readFileSync(at(entry), 'utf8').replace(/script$/, 'stripe'));
    }));
});

test('a write to a file that no import can mean keeps the bundle', () => {
  store();
  write('models/unrelated.ts');
  expect(find()).toBe('script');
});

describe('a bundle is not cached', () => {
  test('if a module has changed just before, even if its time says otherwise', () => {
    const [startedAt, file] = [Date.now(), at(PROGRAM)];
    utimesSync(file, 1, 1);
    new ScriptCache(at('cache')).store('name', 'script', [file], startedAt);
    expect(find()).toBeUndefined();
  });

  test('if its compiler settings extend others', () => {
    write('tsconfig.json', '{ "extends": "./base.json" }');
    write('base.json', '{}');
    expect(store()).toBeUndefined();
  });

  test.each(['./helper/index.ts?x', '@/helper'])(
    'if it is unknown which files %s may mean',
    (original) => {
      const imported = { original, path: 'models/helper/index.ts' };
      expect(lookupPathsOf(at(PROGRAM), imported, project)).toBeUndefined();
    },
  );
});
