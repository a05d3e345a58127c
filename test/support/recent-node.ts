// A Node.js for packages that do not support the oldest version on which the tests of Holds run.
import { execFileSync, spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { missingProgram } from './missing-program.ts';

const isRecent = Number.parseInt(process.versions.node, 10) >= 22;

/** Why tests that need Node.js 22 or later are skipped; undefined if they are not. */
export const missingRecentNode: string | undefined =
  isRecent || spawnSync('micromamba', ['--version']).status === 0
    ? undefined
    : missingProgram('this needs Node.js 22 or later, or micromamba to install it');

/** The path of Node.js 22 or later. If the running one is older, this installs the newest from conda-forge, as `.ci/run` does. */
export function recentNode(): string {
  if (isRecent) return process.execPath;
  const prefix = resolve('node_modules/.cache/recent-node');
  const channel = ['--override-channels', '--channel', 'conda-forge'];
  const create = ['create', '--quiet', '--yes', '--prefix', prefix, ...channel, 'nodejs'];
  execFileSync('micromamba', create, { stdio: 'pipe' });
  return join(prefix, 'bin/node');
}
