import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, offlineEnv } from '../cli/started.ts';

const SCRIPTS = 'checker/commands/package';

/** A clone whose build only copies models/. */
const clone = mkdtempSync(join(folder, 'clone-'));
for (const path of [SCRIPTS, 'checker/commands/init', 'checker/loading'])
  cpSync(path, join(clone, path), { recursive: true });
write(
  `${SCRIPTS}/build.mjs`,
  "(await import('node:fs')).cpSync('models', 'dist', { recursive: true });",
);
write('models/a.ts', '1');
for (const name of ['a/1', 'a/2', 'b/1', 'b/2', 'c/1']) write(`counterexamples/${name}.svg`, '');

function write(path: string, text: string): void {
  mkdirSync(dirname(join(clone, path)), { recursive: true });
  writeFileSync(join(clone, path), text);
}

const update = () =>
  spawnSync(process.execPath, [`${SCRIPTS}/update-package.mjs`], {
    cwd: clone,
    env: offlineEnv(),
    encoding: 'utf8',
  }).stderr;

test('the package is built again only if a source or the output has changed', () => {
  update();
  expect(update()).toBe('');
  write('models/a.ts', '2');
  expect(update()).toBe('Building Holds …\n');
  write('counterexamples/raft/bug.json', '{ "variant": "bug" }');
  expect(update()).toBe('Building Holds …\n');
  rmSync(join(clone, 'dist/a.ts'));
  expect(update()).toBe('Building Holds …\n');
});

test('the package has the diagrams that links need', () => {
  write(
    'docs/page.md',
    '[a](../counterexamples/a) ![](../counterexamples/a/2.svg) [b](../counterexamples/b)',
  );
  update();
  expect(readFileSync(join(clone, 'counterexamples/.npmignore'), 'utf8')).toBe(
    '*.svg\n!/a/2.svg\n!/b/1.svg\n*.dot\n*.json\n*.md\n',
  );
});
