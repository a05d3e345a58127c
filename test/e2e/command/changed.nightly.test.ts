// A run takes a second, so independent edits share one.
import { expect, test } from 'vitest';
import {
  aliasesTo,
  BAD,
  check,
  command,
  forAll,
  GOOD,
  HOLDS,
  NAMES,
  project,
  RESULTS,
  read,
  root,
  siblingOf,
  specFrom,
  specWith,
} from './changed-project.ts';
import { commit, type Edits, edit, git, repositoryOf } from './git-repository.ts';

test('a change to no model checks nothing, and every format says so', async () => {
  edit(project, { 'src/unrelated.ts': null, 'src/new.ts': BAD, 'src/bad.ts': '', 'notes.md': '' });
  edit(project, { 'specs/helper.ts': read('specs/helper.ts') });
  // The lookups of an import through a link are not known, so the deletion counts for that spec.
  expect((await check(['--changed'])).reasons).toEqual({
    link: 'src/unrelated.ts is gone, and an import may have meant that file',
  });
  git(project, 'restore', 'src/unrelated.ts');
  const formats = ['json', 'junit', 'sarif', 'github', 'summary', 'text'];
  const outputs = formats.flatMap((format) => ['--output', `${format}=out/${format}`]);
  expect((await command(['--changed', '--strict', ...outputs])).code).toBe(0);
  expect(read('out/text')).toMatchInlineSnapshot(`
    "Skipped as unaffected:
      alias, helper, json, link, renamed, shadowed, traced, twin-a, twin-b

    No spec is affected by an uncommitted change: nothing checked, 9 specs skipped
    To include committed changes, name their base, as in --changed main.
    "
  `);
  expect(JSON.parse(read('out/json'))).toMatchObject({ passed: true, skipped: NAMES, checks: [] });
  expect(read('out/junit').match(/<testcase /g)).toHaveLength(NAMES.length);
  expect(read('out/junit').match(/<skipped /g)).toHaveLength(NAMES.length);
  for (const format of ['sarif', 'github'])
    expect(read(`out/${format}`)).toContain('skipped specs');
  expect(read('out/summary')).toContain('### NOT CHECKED skipped specs');
  expect(read('out/summary')).not.toMatch(/passed|✅/);
});

test('deleted files and edited results select their specs', async () => {
  const results: readonly { spec: string }[] = JSON.parse(read(RESULTS));
  const edited = results.map((one) => (one.spec === 'json' ? { ...one, about: 'other' } : one));
  edit(project, {
    '../../lib/limit.ts': null,
    'counterexamples/traced/more.json': null,
    // The other entries are only written differently.
    [RESULTS]: JSON.stringify(edited.filter(({ spec }) => spec !== 'helper').reverse()),
  });
  const { code, reasons, failed } = await check(['--changed']);
  expect(reasons).toMatchObject({
    alias: '../../lib/limit.ts is gone, and an import may have meant that file',
    helper: 'it has no saved results',
    json: `its entry in ${RESULTS} has changed`,
    traced: 'counterexamples/traced/more.json is gone',
  });
  expect(reasons).not.toHaveProperty('shadowed');
  expect({ code, failed }).toEqual({ code: 1, failed: ['alias', 'traced'] });
});

test.each<[string, Edits, readonly string[]]>([
  ['src/link.ts', { 'src/link.ts': { link: 'bad.ts' } }, ['link']],
  ['../../config/base.json', { '../../config/base.json': aliasesTo('../fallback/*') }, ['alias']],
  ['../../yarn.lock', { '../../yarn.lock': 'other' }, []],
])('a change to %s selects every spec', async (path, edits, failed) => {
  edit(project, edits);
  const reasons = forAll(`${path} has changed, which may affect every spec`);
  expect(await check(['--changed'])).toMatchObject({ reasons, failed });
});

test('a removed spec is reported, and a broken one fails the command', async () => {
  edit(project, { 'specs/twin-b.ts': null });
  expect(await check(['--changed'])).toMatchObject({
    code: 1,
    guarantees: [{ spec: 'twin-b', kind: 'removed' }],
    reasons: { 'twin-a': 'the spec twin-b has been removed' },
  });
  edit(project, { 'specs/twin-b.ts': 'export const = ;' });
  expect(await check(['--changed'])).toMatchObject({ code: 2, skipped: [] });
});

test('a spec that leaves a model selects the others of that model, in the shard that they always have', async () => {
  edit(project, siblingOf('twin-b', 'other'));
  expect(await check(['--changed', '--shard', '2/2'])).toMatchObject({
    reasons: { 'twin-a': 'it shares a model with twin-b' },
    checked: ['twin-a'],
    skipped: ['helper', 'link', 'shadowed'],
  });
});

test('an update keeps the results of the skipped specs', async () => {
  edit(project, {
    'specs/twin-a.ts': read('specs/twin-a.ts').replace('name:', "about: 'new', $&"),
  });
  const { code, checked } = await check(['--changed', '--update']);
  expect({ code, checked }).toEqual({ code: 0, checked: ['twin-a', 'twin-b'] });
  expect(git(project, 'diff', '--numstat', RESULTS)).toMatch(/^1\t1\t/);
  expect(read('counterexamples/README.md')).toContain('shadowed');
});

test('an outdated index fails the command, although every spec is skipped', async () => {
  const index = 'counterexamples/README.md';
  edit(project, { [index]: read(index).replace(/.*shadowed.*\n/, '') });
  const { code, out } = await command(['--changed', 'base']);
  expect(code).toBe(1);
  expect(out).toContain(`${index} is out of date.`);
  expect(out).toContain('--all --changed base --update');
});

test('a spec is selected if Git or the bundler cannot see all that it loads', async () => {
  const library = repositoryOf({ 'limit.ts': GOOD });
  git(project, 'submodule', 'add', library, 'sub');
  edit(project, {
    ...specFrom('workspace', 'built'),
    '../../packages/built/package.json': '{ "name": "built", "main": "dist/index.js" }',
    '../../packages/built/dist/index.js': GOOD,
    'node_modules/built': { link: '../../../packages/built' },
    ...specFrom('copied', 'copy'),
    '../../packages/copy/package.json': '{ "name": "copy" }',
    'node_modules/copy/index.js': GOOD,
    ...specFrom('installed', 'installed'),
    'node_modules/installed/index.js': GOOD,
    ...specFrom('submodule', '../sub/limit.ts'),
    ...specFrom('ignored-link', '../../../ignored-link/limit.ts'),
    '../../ignored-link': { link: 'lib' },
    ...specWith('pattern', `const { limit } = await import(\`../plugins/\${[1][0]}.ts\`);`),
    'plugins/1.ts': GOOD,
    ...specWith('computed', "const { limit } = require(['../plugins/2.cjs'][0]);"),
    'plugins/2.cjs': 'exports.limit = 2;',
    ...specFrom('fresh', '../src/frisch geladen ä.ts'),
    'src/frisch geladen ä.ts': `import { freshModules as load } from ${HOLDS};\nexport const { limit } = load(new URL(${JSON.stringify(`file://${project}/plugins/3.ts`)}));`,
    'plugins/3.ts': GOOD,
    ...specWith(
      'environment',
      'const limit = 2;',
      "process.env.FEWER ? {} : { accept: { 'unreached-branch': 'a test' } }",
    ),
  });
  expect(await check(['--update'], { FEWER: '1' })).toMatchObject({ code: 0 });
  commit(root);
  edit(project, {
    '../../packages/built/dist/index.js': BAD,
    'node_modules/copy/index.js': BAD,
    '../../ignored-link': { link: 'fallback' },
    'plugins/1.ts': BAD,
    'plugins/2.cjs': 'exports.limit = 3;',
    'plugins/3.ts': BAD,
  });
  const { reasons, failed, skipped } = await check(['--changed']);
  expect(reasons).toEqual({
    computed: 'specs/computed.ts may load files at run time',
    copied: 'node_modules/copy/index.js may be a copy of a file in this repository',
    environment: 'its guarantees have changed',
    fresh: 'src/frisch geladen ä.ts may load files at run time',
    'ignored-link': 'Git does not track changes to ../../ignored-link',
    pattern: 'specs/pattern.ts may load files at run time',
    submodule: 'Git does not track changes to sub/limit.ts',
    workspace: 'Git does not track changes to ../../packages/built/dist/index.js',
  });
  expect(failed).toEqual(['computed', 'copied', 'fresh', 'ignored-link', 'pattern', 'workspace']);
  expect(skipped).toEqual([...NAMES, 'installed'].sort());
});

test('a spec is always checked if its own modules import the file system, or it is re-executed', async () => {
  const imports = {
    'fs-renamed': "import { readFileSync as load } from 'node:fs';",
    'fs-default': "import disk from 'fs'; const load = disk.readFileSync;",
    'fs-promises': "import * as disk from 'fs/promises'; const load = disk.readFile;",
    'fs-dynamic': "const { readFile: load } = await import('node:fs/promises');",
    'fs-required': "const load = require('fs').readFileSync;",
    'fs-built-in': "const load = process.getBuiltinModule('fs').readFileSync;",
    'fs-exported': "import { load } from '../src/disk.ts';",
  };
  for (const [name, line] of Object.entries(imports))
    edit(project, specWith(name, `${line} const limit = Number(await load('limit.txt'));`));
  edit(project, {
    'limit.txt': '2',
    'src/disk.ts': "export { readFileSync as load } from 'node:fs';",
    ...specWith(
      'types-only',
      "import type { Stats } from 'node:fs'; const readFile = () => 2, limit = readFile();",
    ),
    'specs/live.ts': `import { atEnd, inEveryOrder, spec } from ${HOLDS};
      const world = () => ({ bank: { charged: 0, async charge() { this.charged++; } } });
      const model = inEveryOrder({ name: 'live', world, tasks: { ann: ({ bank }) => bank.charge() } });
      export const one = spec(model, { about: 'pays', properties: [atEnd('paid', ({ bank }) => bank.charged === 1)] });`,
  });
  expect(await check(['--changed', '--update'])).toMatchObject({ code: 0 });
  commit(root);
  edit(project, { 'limit.txt': '3' });
  const { reasons, failed, skipped } = await check(['--changed']);
  expect(failed).toEqual(Object.keys(imports).sort());
  expect(reasons).toMatchObject({
    'fs-exported': 'src/disk.ts may load files at run time',
    live: 'it may use a real server, whose schema and data Git does not track',
  });
  expect(skipped).toEqual([...NAMES, 'types-only']);
});
