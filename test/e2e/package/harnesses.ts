// Helpers for the folders of harnesses, which check unchanged npm packages. Each folder pins its packages in a lock file of its own.
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { expect } from 'vitest';

/** Installs the packages of a folder elsewhere, once for each version of its lock file. Returns the path of their `node_modules`. */
export function installedPackages(sources: string): string {
  const lockFile = readFileSync(join(sources, 'package-lock.json'));
  const digest = createHash('sha256').update(lockFile).digest('hex');
  const cwd = resolve('node_modules/.cache', `${basename(sources)}-${digest.slice(0, 12)}`);
  const modules = join(cwd, 'node_modules');
  if (existsSync(join(cwd, 'complete'))) return modules;
  mkdirSync(cwd, { recursive: true });
  for (const name of ['package.json', 'package-lock.json'])
    copyFileSync(join(sources, name), join(cwd, name));
  // The settings of the npm that runs these tests would point to this repository.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !name.startsWith('npm_')),
  );
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--prefer-offline'], {
    cwd,
    env,
    stdio: 'pipe',
  });
  writeFileSync(join(cwd, 'complete'), '');
  return modules;
}

/** Expects some files to compile with the repository's settings, and to have no casts. @param folder a folder directly in `test/` */
export function expectWellTyped(folder: string, names: readonly string[], options = {}): void {
  const compilerOptions = {
    incremental: false,
    tsBuildInfoFile: null,
    declaration: false,
    ...options,
  };
  const include = [...names, '../../checker/**/*.d.ts'];
  writeFileSync(
    join(folder, 'tsconfig.json'),
    JSON.stringify({ extends: '../../tsconfig.json', compilerOptions, include }),
  );
  const { status, stdout } = spawnSync(
    'node_modules/.bin/tsc',
    ['-p', folder, '--singleThreaded'],
    { encoding: 'utf8' },
  );
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  const hasCast = (name: string) =>
    /^(?!import |\s*\/\/).* as \w|@ts-|: any\b/m.test(readFileSync(join(folder, name), 'utf8'));
  expect(names.filter(hasCast)).toEqual([]);
}
