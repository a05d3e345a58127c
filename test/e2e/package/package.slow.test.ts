import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { fencingSpec } from '../../../specs/fencing.ts';
import { done, FIRST, installed, ran, written } from './projects.ts';

test('after npm run init, the next command is a passing check', { timeout: 120_000 }, () => {
  expect(done(FIRST, 'npx --no holds check lock-server')).toContain('HOLDS  lock-server');
  expect(readFileSync(join(FIRST, 'specs/lock-server.ts'), 'utf8')).not.toContain('section:');
  // `npm ci` needs the lock file to agree with package.json.
  const read = (name: string) => JSON.parse(readFileSync(join(FIRST, name), 'utf8'));
  const { devDependencies: added, dependencies } = read('package.json');
  expect(dependencies).toBeUndefined();
  expect(Object.keys(added)).toEqual(['holds', 'immutable']);
  expect(read('package-lock.json').packages[''].devDependencies).toEqual(added);
});

test('npx holds finds the catalogue in a clone, whose specs import the sources', () => {
  const { bin } = JSON.parse(readFileSync('package.json', 'utf8'));
  expect(done(process.cwd(), `node ${bin.holds} check lock-server`)).toContain(
    'HOLDS  lock-server',
  );
}, 120_000);

test('an import of the catalogue leads to init --example', () => {
  written('new/first', {
    'by-name.ts': "export { raft } from 'holds/models/raft.ts';",
    'by-path.ts': "export { raft } from './node_modules/holds/models/raft.ts';",
  });
  const { code, out } = ran('npx --no holds check by-name.ts by-path.ts', FIRST);
  for (const name of ['by-name.ts', 'by-path.ts']) rmSync(join(FIRST, name));
  expect([code, out.match(/npx holds init --example raft/g)?.length]).toEqual([2, 2]);
});

test("the command of a clone says that a project's spec has another copy of Holds", () => {
  const command = `node ${process.cwd()}/checker/commands/cli/holds.mjs check lock-server`;
  expect(ran(command, FIRST)).toMatchObject({
    code: 2,
    out: expect.stringContaining('Two copies of Holds are loaded'),
  });
});

test('the help of a worker names the command of the package', () => {
  expect(done(FIRST, 'npx holds worker --help')).toContain('Usage: npx holds worker --queue <url>');
});

test('a counterexample is drawn, replayed and put into a page', { timeout: 120_000 }, () => {
  const violated = ran('npx holds check lock-server --variant duplication --report a.html', FIRST);
  expect(violated).toMatchObject({ code: 1, out: expect.stringContaining('after 10 steps') });
  const replayed = done(FIRST, 'npx holds replay counterexamples/lock-server/duplication.json');
  expect(replayed).toContain('confirmed');
  const page = readFileSync(join(FIRST, 'a.html'), 'utf8');
  expect(page).toContain('two clients are never inside');
});

test('the package is small, and its pages have no dead links', () => {
  const files = readdirSync(installed, { recursive: true, encoding: 'utf8' });
  const sizes = files.map((name) => statSync(join(installed, name)).size);
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThan(11 * 2 ** 20);
  expect(files).toContain('LICENSE');
  const dead = files
    .filter((name) => name.endsWith('.md') && !name.includes('node_modules'))
    .flatMap((page) => {
      const text = readFileSync(join(installed, page), 'utf8');
      const prose = text.replaceAll(/^```.*?^```$|`[^`\n]*`/gms, '');
      const links = [...prose.matchAll(/\]\((?!https:)([^)#]+)[^)]*\)/g)];
      return links.map(([, link = '']) => join(dirname(page), link));
    })
    .filter((link) => !existsSync(join(installed, link)));
  expect(dead).toEqual([]);
});

test('another example comes with what it imports', { timeout: 120_000 }, () => {
  expect(done(FIRST, 'npx holds init --example paxos-refines-consensus')).toContain(
    'written  models/consensus.ts',
  );
  expect(done(FIRST, 'npx holds check')).toMatch(/^ *paxos-refines-consensus /m);
});

test('a classic comes with the traces of its variants', () => {
  done(FIRST, 'npx holds init --example fencing');
  const expected = Object.keys(fencingSpec.variants).map((name) => `${name}.json`);
  expect(readdirSync(join(FIRST, 'counterexamples/fencing')).sort()).toEqual(expected.sort());
  for (const path of expected.map((name) => `counterexamples/fencing/${name}`))
    expect(readFileSync(join(FIRST, path), 'utf8')).toBe(readFileSync(path, 'utf8'));
});

test('a broken Raft fails, as an example and as a copy beside it', { timeout: 120_000 }, () => {
  const electsAnyone = (path: string) => {
    const source = readFileSync(join(FIRST, path), 'utf8');
    written('new/first', { [path]: source.replace('count * 2 > servers', 'count > 0') });
  };
  const shell = (line: string) => spawnSync('bash', ['-ec', line], { cwd: FIRST }).status;
  const check = (name: string) =>
    shell(
      `node_modules/.bin/holds check ${name} --scope 'a long log' --property 'Election Safety'`,
    );
  const page = readFileSync('docs/how-to/changing-a-model-of-the-catalogue.md', 'utf8');
  const [, recipe = ''] = /^## Keeping the original too$.*?^```bash\n(.*?)^```$/ms.exec(page) ?? [];

  done(FIRST, 'npx holds init --example raft');
  expect(shell(recipe)).toBe(0);
  electsAnyone('models/my-raft.ts');
  expect([check('my-raft'), check('raft')]).toEqual([1, 0]);
  electsAnyone('models/raft.ts');
  expect(check('raft')).toBe(1);
});

test('with NODE_ENV=production, a clone still installs the packages that it needs', () => {
  const names = ['package.json', 'package-lock.json', '.npmrc'];
  const clone = written(
    'production',
    Object.fromEntries(names.map((name) => [name, readFileSync(name, 'utf8')])),
  );
  const { out } = ran('npm install --dry-run --ignore-scripts', clone, { NODE_ENV: 'production' });
  for (const name of ['acorn', 'typescript', 'vitest']) expect(out).toContain(`add ${name} `);
});

test('models need no module of Node, so that a browser can run them', () => {
  const esbuild = join(FIRST, 'node_modules/.bin/esbuild');
  const entry = join(installed, 'dist/index.js');
  done(FIRST, `${esbuild} ${entry} --bundle --platform=browser --outfile=bundle.js`);
});
