import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';

let project = '';
const inProject = (path: string) => join(project, path);

/** A project with the files that start a command, and a program of two modules. */
beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), 'holds-'));
  for (const path of ['checker/loading', 'checker/commands/cli/start.mjs'])
    cpSync(resolve(path), inProject(path), { recursive: true });
  writeFileSync(inProject('package.json'), '{}');
  writeFileSync(inProject('checker/index.ts'), '');
  mkdirSync(inProject('node_modules'));
  for (const name of ['immutable', 'acorn', 'get-tsconfig'])
    symlinkSync(resolve('node_modules', name), inProject(`node_modules/${name}`));
  haveEsbuild(true);
  mkdirSync(inProject('models'));
  programIs(
    `import { answer } from './answer.ts';\nclass Model { answer: number | undefined; }\nconsole.log(answer, Object.keys(new Model()).length);\n`,
  );
  answerIs('41');
});

afterEach(() => rmSync(project, { recursive: true }));

function haveEsbuild(isThere: boolean) {
  for (const name of ['esbuild', '@esbuild']) {
    if (isThere) symlinkSync(resolve('node_modules', name), inProject(`node_modules/${name}`));
    else rmSync(inProject(`node_modules/${name}`));
  }
}

const programIs = (text: string) => writeFileSync(inProject('models/program.ts'), text);

/** Writes a package that exports one value. */
function packageAt(path: string, value: string) {
  mkdirSync(inProject(path), { recursive: true });
  writeFileSync(inProject(`${path}/package.json`), '{"main": "index.js"}');
  writeFileSync(inProject(`${path}/index.js`), `module.exports = ${value};\n`);
}

const answerIs = (value: string) =>
  writeFileSync(inProject('models/answer.ts'), `export const answer: number = ${value};\n`);

/** Waits until the files are old enough for the cache, which ignores recently changed files. */
const settled = () => setTimeout(1200);

/** The output of the program; an error if the cache has no bundle and bundling fails. */
function said(): string {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [inProject('checker/commands/cli/start.mjs'), inProject('models/program.ts')],
    { encoding: 'utf8' },
  );
  return stdout + stderr;
}

test('an unchanged program is not bundled again', async () => {
  await settled();
  expect(said()).toBe('41 1\n');
  haveEsbuild(false);
  expect(said()).toBe('41 1\n');
  answerIs('42');
  expect(said()).toContain('esbuild');
});

/** Runs some code and then caches a text made of `models/answer.ts`. Returns the cached text. */
function keptAfter(code: string): string {
  const program = `
    import { rmSync, utimesSync } from 'node:fs';
    import { ScriptCache } from './checker/loading/script-cache.mjs';
    const scripts = new ScriptCache(${JSON.stringify(inProject('kept'))});
    const begun = Date.now();
    ${code};
    scripts.store('name', 'text', [${JSON.stringify(inProject('models/answer.ts'))}], begun);
    console.log(scripts.find('name'));`;
  const args = ['--input-type=module', '-e', program];
  return spawnSync(process.execPath, args, { cwd: project, encoding: 'utf8' }).stdout;
}

test('a bundle is not cached if a file was changed just before', async () => {
  await settled();
  expect(keptAfter(`utimesSync('models/answer.ts', 1, 1)`)).toBe('undefined\n');
  await settled();
  expect(keptAfter('')).toBe('text\n');
});

test('a bundle is not cached if a file was deleted meanwhile', async () => {
  writeFileSync(inProject('models/package.json'), '{}');
  await settled();
  expect(keptAfter(`rmSync('models/package.json')`)).toBe('undefined\n');
  await settled();
  expect(keptAfter('')).toBe('text\n');
});

test('a program is bundled again if a module has changed', async () => {
  await settled();
  expect(said()).toBe('41 1\n');
  answerIs('42');
  expect(said()).toBe('42 1\n');
});

test('a program is bundled again if an import resolves to another package', async () => {
  packageAt('node_modules/dep', '"far"');
  programIs(`import dep from 'dep';\nconsole.log(dep);\n`);
  await settled();
  expect(said()).toBe('far\n');
  haveEsbuild(false);
  expect(said()).toBe('far\n');
  haveEsbuild(true);
  packageAt('models/node_modules/dep', '"near"');
  expect(said()).toBe('near\n');
});

test.each([
  ['tsconfig.json', '"paths": { "dep": ["./src/near.ts"] }', 'src/near.ts'],
  [
    'tsconfig.json',
    '"paths": { "*": ["./none/*", "./src/*"] } /* a comment */,',
    'src/dep/index.ts',
  ],
  ['jsconfig.json', '"baseUrl": "src"', 'src/dep.js'],
])(
  'a program is bundled again if %s has %s, and %s shadows a package',
  async (config, options, file) => {
    packageAt('node_modules/dep', '"far"');
    programIs(`import dep from 'dep';\nconsole.log(dep);\n`);
    writeFileSync(inProject(config), `{ "compilerOptions": { ${options} } }`);
    await settled();
    expect(said()).toBe('far\n');
    haveEsbuild(false);
    expect(said()).toBe('far\n');
    haveEsbuild(true);
    mkdirSync(dirname(inProject(file)), { recursive: true });
    writeFileSync(inProject(file), 'export default "near";\n');
    expect(said()).toBe('near\n');
  },
);

test.each(['/index.ts', ''])(
  'a program is bundled again if module%s becomes a link to an equal module with other imports',
  async (linked) => {
    for (const name of ['one', 'other']) {
      mkdirSync(inProject(`${name}/module`), { recursive: true });
      writeFileSync(inProject(`${name}/module/index.ts`), "export { name } from '../name.ts';\n");
      writeFileSync(inProject(`${name}/name.ts`), `export const name = '${name}';\n`);
    }
    programIs(`import { name } from '../one/module/index.ts';\nconsole.log(name);\n`);
    await settled();
    expect(said()).toBe('one\n');
    rmSync(inProject(`one/module${linked}`), { recursive: true });
    symlinkSync(inProject(`other/module${linked}`), inProject(`one/module${linked}`));
    expect(said()).toBe('other\n');
  },
);

test('a program is bundled again if its package.json has changed', async () => {
  packageAt('node_modules/dep', '"one"');
  writeFileSync(inProject('node_modules/dep/other.js'), 'module.exports = "other";\n');
  programIs(`import dep from 'dep';\nconsole.log(dep);\n`);
  await settled();
  expect(said()).toBe('one\n');
  writeFileSync(inProject('node_modules/dep/package.json'), '{"main": "other.js"}');
  expect(said()).toBe('other\n');
});

test('a program is not cached if the files that an import may mean are not known', async () => {
  programIs(`import { answer } from './answer.ts?x';\nconsole.log(answer);\n`);
  await settled();
  expect(said()).toBe('41\n');
  haveEsbuild(false);
  expect(said()).toContain('esbuild');
});

test('a program is bundled again if a tsconfig.json appears', async () => {
  await settled();
  expect(said()).toBe('41 1\n');
  const settings = { compilerOptions: { useDefineForClassFields: false } };
  writeFileSync(inProject('models/tsconfig.json'), JSON.stringify(settings));
  expect(said()).toBe('41 0\n');
});

test('a program is bundled again if the bundler has changed', async () => {
  await settled();
  expect(said()).toBe('41 1\n');
  const maker = inProject('checker/loading/modules/program-bundle.mjs');
  writeFileSync(maker, readFileSync(maker, 'utf8').replace('"use strict";', 'console.log("so");'));
  expect(said()).toBe('so\nso\n41 1\n');
});

test('a damaged bundle is not run', async () => {
  await settled();
  expect(said()).toBe('41 1\n');
  const folder = inProject('node_modules/.cache/holds');
  const name = readdirSync(folder).find((one) =>
    readFileSync(join(folder, one)).includes('answer.ts'),
  );
  const file = join(folder, name ?? '');
  const kept = readFileSync(file, 'utf8');
  expect(kept).toContain('41;');
  for (const damaged of [kept.replace('41;', '43;'), kept.slice(0, -10), '', '{}\n']) {
    writeFileSync(file, damaged);
    expect(said()).toBe('41 1\n');
  }
});

test('a program also runs if the cache cannot be written', () => {
  writeFileSync(inProject('node_modules/.cache'), 'not a folder');
  expect(said()).toBe('41 1\n');
  expect(said()).toBe('41 1\n');
});
