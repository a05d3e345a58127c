import { spawn, spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { ended, folder } from '../cli/started.ts';

/** The parts of an installed package that the command needs, with an example. */
const installed = mkdtempSync(join(folder, 'holds-'));
cpSync('package.json', join(installed, 'package.json'));
for (const part of ['commands/init', 'loading'])
  cpSync(`checker/${part}`, join(installed, 'dist', part), { recursive: true });
symlinkSync(resolve('node_modules'), join(installed, 'node_modules'), 'junction');
const EXAMPLES = {
  'models/lock-server.ts': 'export const lockServer = 1;\n',
  'specs/lock-server.ts':
    "import { lockServer } from '../models/lock-server.js';\nexport const one = spec(lockServer);\n",
};
write(join(installed, 'dist/examples'), EXAMPLES);
const TRACE = 'counterexamples/raft/wrong-majority.json';
write(join(installed, 'dist/examples'), {
  'specs/raft.ts': 'export const raft = spec(1);\n',
  [`${TRACE}.gz`]: gzipSync(readFileSync(TRACE)),
});

function write(place: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(place, path)), { recursive: true });
    writeFileSync(join(place, path), text);
  }
}

const INIT = pathToFileURL(join(installed, 'dist/commands/init/init.mjs')).href;
const command = await import(INIT);

/** Runs the command in this process, because a new one would take ten times as long as the command. */
function ranIn(project: string, args: readonly string[]) {
  const home = process.cwd();
  const said = { out: '', err: '' };
  const spies = (
    [
      ['out', process.stdout],
      ['err', process.stderr],
    ] as const
  ).flatMap(([name, stream]) => [
    vi.spyOn(stream, 'on').mockReturnThis(),
    vi.spyOn(stream, 'write').mockImplementation((text) => {
      said[name] += text;
      return true;
    }),
  ]);
  try {
    process.chdir(project);
    command.init(args);
    return { code: process.exitCode ?? 0, ...said };
  } finally {
    process.exitCode = undefined;
    process.chdir(home);
    for (const spy of spies) spy.mockRestore();
  }
}

/** Runs `holds init` in a project with some files. */
function init(files: Readonly<Record<string, string | Buffer>>, ...args: readonly string[]) {
  const project = join(mkdtempSync(join(folder, 'project-')), 'app');
  write(project, files);
  const again = () => ranIn(project, args);
  const read = (path: string) => readFileSync(join(project, path), 'utf8');
  const names = () =>
    readdirSync(project, { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.\w+$/.test(name))
      .sort();
  return { ...again(), again, names, read, project };
}

const MANIFEST = '{\n\t"dependencies": { "holds": "1" }\n}\n';

test('an example is written, and Immutable.js is added beside Holds, also after a byte-order mark', () => {
  const { code, names, read } = init({ 'package.json': `\uFEFF${MANIFEST}` });
  expect(code).toBe(0);
  const added = [
    '.gitattributes',
    '.gitignore',
    'models/package.json',
    'package.json',
    'specs/package.json',
    'tsconfig.json',
  ];
  expect(names()).toEqual([...Object.keys(EXAMPLES), ...added].sort());
  expect(read('package.json')).toMatch(
    /^\{\n\t"dependencies": \{\n\t\t"holds": "1",\n\t\t"immutable"/,
  );
});

test.each([
  ['no tsconfig.json', {}, 'ts'],
  [
    'that of Vite',
    { 'tsconfig.json': '{ "compilerOptions": { "allowImportingTsExtensions": true } }' },
    'ts',
  ],
  // As `tsc --init` writes it.
  ['another', { 'tsconfig.json': '{\n  // "allowImportingTsExtensions": true,\n}' }, 'js'],
])(
  'with %s, imports are such that the compiler accepts them, and Node.js if possible',
  (_, files, ending) => {
    const { code, read } = init({ 'package.json': MANIFEST, ...files });
    expect(code).toBe(0);
    expect(read('specs/lock-server.ts')).toContain(`from '../models/lock-server.${ending}';`);
  },
);

test.each([
  ['no JSON', { 'package.json': '{ "name": ' }, 'package.json is not valid JSON: '],
  [
    'UTF-16',
    { 'package.json': Buffer.from(`\ufeff${MANIFEST}`, 'utf16le') },
    'it is not UTF-8 text',
  ],
  [
    'no room for a folder',
    { specs: '', '.holds': '' },
    '.holds/specs/lock-server.ts cannot be written: ',
  ],
  ['an example', { 'specs/lock-server.ts': '' }, 'specs/lock-server.ts already exists. '],
])('%s in the way: 2, in one line, and nothing is written', (_, files, said) => {
  const { code, out, err, names } = init(files);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(said);
  expect(err).toMatch(/^.* Nothing was written\.\n$/);
  expect(names()).toEqual(Object.keys(files).filter((name) => name !== 'specs'));
});

test.each([
  ['specs/', {}, undefined],
  ['.holds/', { 'models/user.js': '' }, '.holds/specs/raft.ts'],
])('an example in %s comes with its traces', (_, files, module) => {
  const { read } = init({ 'package.json': MANIFEST, ...files }, '--example', 'raft');
  expect(JSON.parse(read(TRACE))).toEqual({ ...JSON.parse(readFileSync(TRACE, 'utf8')), module });
});

test('a trace that the project has is kept', () => {
  const { code, read } = init({ [TRACE]: 'ours' }, '--example', 'raft');
  expect([code, read(TRACE)]).toEqual([0, 'ours']);
});

test.each([
  ['missing', undefined],
  ['without a final line break', Buffer.from('*.png binary')],
  ['from Windows', Buffer.from('\uFEFF*.png binary\r\n')],
  ['in Latin-1', Buffer.from('# café\n*.png binary\n', 'latin1')],
])('a .gitattributes that is %s keeps its bytes, and marks traces as generated', (_, bytes) => {
  const { project } = init({ ...APP, ...(bytes && { '.gitattributes': bytes }) });
  const after = readFileSync(join(project, '.gitattributes'));
  expect(after.subarray(0, bytes?.length ?? 0)).toEqual(bytes ?? Buffer.alloc(0));
  const git = (...args: string[]) => spawnSync('git', args, { cwd: project, encoding: 'utf8' });
  git('init');
  const paths = ['a/b.json', 'a/b/c.svg', 'a/README.md', 'results.json'];
  const { stdout, stderr } = git(
    'check-attr',
    '--all',
    'a.png',
    ...paths.map((path) => `counterexamples/${path}`),
  );
  expect(stderr).toBe('');
  expect(stdout.includes('a.png: binary: set')).toBe(bytes !== undefined);
  expect(stdout.match(/\S+(?=: linguist-generated: set)/g)).toEqual([
    'counterexamples/a/b.json',
    'counterexamples/a/b/c.svg',
  ]);
});

test.each([
  ['has a rule for the traces', Buffer.from('counterexamples/** -linguist-generated\n')],
  ['is in UTF-16', Buffer.from('\uFEFF*.png binary\n', 'utf16le')],
])('a .gitattributes that %s is left alone', (_, bytes) => {
  const { code, project } = init({ '.gitattributes': bytes });
  expect([code, readFileSync(join(project, '.gitattributes'))]).toEqual([0, bytes]);
});

test('the compiler gets the standard library with which the manual is tested', () => {
  const { target } = JSON.parse(
    init({ 'package.json': MANIFEST }).read('tsconfig.json'),
  ).compilerOptions;
  expect([target]).toEqual(JSON.parse(readFileSync('tsconfig.json', 'utf8')).compilerOptions.lib);
});

test('--agents adds a section to AGENTS.md, once, and renews it', () => {
  const { code, names, read, again } = init({ 'AGENTS.md': '# Ours\n' }, '--agents');
  expect(code).toBe(0);
  expect(names()).toEqual(['AGENTS.md']);
  const first = read('AGENTS.md');
  expect(first).toMatch(/^# Ours\n\n<!-- begin.*\n# Checking protocols with Holds\n/);
  expect(again()).toMatchObject({ code: 0, out: 'unchanged  AGENTS.md\n' });
  expect(read('AGENTS.md')).toBe(first);
  write(join(installed, 'dist/commands/init'), { 'agents-section.md': '# Another text\n' });
  again();
  expect(read('AGENTS.md')).toMatch(/^# Ours\n\n<!-- begin.*\n# Another text\n<!-- end.*\n$/);
});

test('--agents replaces the section that the first version with it has written', () => {
  const [begin, end] = ['<!-- begin: written by holds init --agents -->', '<!-- end: holds -->'];
  const document = `# Ours\n\n${begin}\n# Earlier\n${end}\n\n# Tests\n`;
  const { code, read } = init({ 'AGENTS.md': document }, '--agents');
  expect(code).toBe(0);
  expect(read('AGENTS.md').match(/^# .*/gm)).toEqual(['# Ours', expect.any(String), '# Tests']);
  expect(read('AGENTS.md')).not.toContain('# Earlier');
});

test('--agents names the line for assistants that read another file', () => {
  const { out, read } = init({ 'CLAUDE.md': '# Ours\n' }, '--agents');
  expect(out).toContain('add the line @AGENTS.md to CLAUDE.md');
  expect(read('CLAUDE.md')).toBe('# Ours\n');
  expect(init({ 'CLAUDE.md': '@AGENTS.md\n' }, '--agents').out).toBe('written  AGENTS.md\n');
});

const APP = { 'package.json': '{}', 'src/main.ts': '' };
const USUAL = Object.keys(EXAMPLES);
const HIDDEN = USUAL.map((path) => `.holds/${path}`);
const HIDDEN_WITH_SETTINGS = [...HIDDEN, '.holds/specs/tsconfig.json'];

test.each<readonly [string, Record<string, string>, readonly string[]]>([
  ['no settings', {}, [...USUAL, 'specs/tsconfig.json']],
  ['CommonJS models', { 'models/user.js': 'module.exports = 1;' }, HIDDEN_WITH_SETTINGS],
  ['tests in specs/', { 'specs/unit/cart.ts': '' }, HIDDEN_WITH_SETTINGS],
  ['a file named specs', { specs: '' }, HIDDEN_WITH_SETTINGS],
  ['rootDir and no include', { 'tsconfig.json': '{"compilerOptions":{"rootDir":"src"}}' }, HIDDEN],
  ['an include in a comment', { 'tsconfig.json': '{ /* "include": ["src"] */ }' }, HIDDEN],
  ['a wide include', { 'tsconfig.json': '{ "include": ["**/*.ts"] }' }, HIDDEN],
  ['a narrow include', { 'tsconfig.json': '{ "include": ["src"], }' }, USUAL],
  ['only references', { 'tsconfig.json': '{ "files": [], "references": [] }' }, USUAL],
  ['both folders excluded', { 'tsconfig.json': '{ "exclude": ["models", "specs"] }' }, USUAL],
  [
    'an inherited include',
    {
      'tsconfig.json': '{ "extends": "./config/base" }',
      'config/base.json': '{ "include": ["../src"] }',
    },
    USUAL,
  ],
  [
    'a build that overrides the exclusion',
    {
      'tsconfig.json': '{ "exclude": ["models", "specs"] }',
      'tsconfig.build.json': '{ "extends": "./tsconfig.json", "exclude": ["test"] }',
    },
    HIDDEN,
  ],
  ['settings that are not installed', { 'tsconfig.json': '{ "extends": "absent" }' }, HIDDEN],
  ['a build in the parent folder', { '../tsconfig.json': '{}' }, HIDDEN],
  ['a jsconfig.json', { 'jsconfig.json': '{ "include": ["src"] }' }, USUAL],
  [
    'specs that it already compiles',
    { 'tsconfig.json': '{}', 'specs/own.ts': "import { spec } from 'holds';" },
    USUAL,
  ],
  ['specs in .holds/', { '.holds/specs/own.ts': '' }, HIDDEN],
  [
    'the Immutable.js of its workspace',
    { 'package.json': MANIFEST, '../node_modules/immutable/package.json': '{"version":"4.3.7"}' },
    [...USUAL, 'specs/tsconfig.json'],
  ],
])('an application with %s gets only files that do not affect it', (_, own, added) => {
  const files = { ...APP, ...own };
  const { code, out, err, names, read } = init(files);
  expect(code, err).toBe(0);
  expect(names().filter((name) => !(name in files) && name !== '.holds')).toEqual([
    '.gitattributes',
    ...added,
  ]);
  for (const [path, text] of Object.entries(files)) expect(read(path)).toBe(text);
  expect(out.includes('The example is in .holds/, because')).toBe(added[0] === HIDDEN[0]);
});

test.each([
  ['pnpm', { '../pnpm-workspace.yaml': 'packages:\n  - ./*/', 'package-lock.json': '{}' }],
  ['yarn', { '../package.json': '{"workspaces":{"packages":["**"]}}', '../yarn.lock': '' }],
  ['bun', { '../package.json': '{"workspaces":["app"],"packageManager":"bun@1.2.0"}' }],
  ['npm', { '../pnpm-workspace.yaml': "packages: ['*', '!app']", 'package-lock.json': '{}' }],
  ['npm', { '../yarn.lock': '', 'package-lock.json': '{}' }],
])('the next command is that of %s with %j', (manager, files) => {
  expect(init({ 'package.json': MANIFEST, ...files }).out).toContain(`Next: ${manager} install\n`);
});

test.each([
  ['holds-1.tgz', 'holds-1.tgz'],
  ['für später/holds (1).tgz', '"für später/holds (1).tgz"'],
])('the packed file %s is reported with the remedy if Git ignores it', (path, word) => {
  const repository = {
    '.git/HEAD': 'ref: refs/heads/main\n',
    '.git/objects/keep': '',
    '.git/refs/keep': '',
    'package.json': `{ "dependencies": { "holds": "file:${path}" } }`,
  };
  expect(init({ ...repository, '.gitignore': '*.tgz' }).out).toContain(`git add --force ${word}\n`);
  expect(init(repository).out).not.toContain('Warning');
});

test('an edited model is kept, and its missing spec is written', () => {
  const edited = "import { spec } from 'holds';\n// my change\n";
  const { code, out, read } = init({ 'models/lock-server.ts': edited });
  expect([code, read('models/lock-server.ts')]).toEqual([0, edited]);
  expect(out).toContain('written  specs/lock-server.ts\n');
  expect(out).toContain('kept     models/lock-server.ts, with your changes\n');
});

test('init finishes quietly if nobody reads its output', async () => {
  const cwd = mkdtempSync(join(folder, 'project-'));
  const child = spawn(
    process.execPath,
    ['-e', `import(${JSON.stringify(INIT)}).then(({ init }) => init([]))`],
    { cwd },
  );
  child.stdout.destroy();
  expect(await ended(child)).toMatchObject({ code: 0, err: '' });
  expect(readdirSync(join(cwd, 'specs'))).toContain('lock-server.ts');
});
