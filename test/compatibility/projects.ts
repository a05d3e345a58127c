import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Ended, ended, folder } from '../commands/cli/started.ts';

/** A copy of a project that was written for an earlier version, in a folder of its own, with the present checker. */
export function projectOf(version: string): string {
  const project = mkdtempSync(join(folder, `${version}-`));
  const original = resolve('test/compatibility', version);
  // What the project has under this name serves the type check alone.
  const checker = join(original, 'checker');
  cpSync(original, project, { recursive: true, filter: (path) => path !== checker });
  symlinkSync(resolve('checker'), join(project, 'checker'));
  mkdirSync(join(project, 'node_modules'));
  for (const name of ['immutable', 'ioredis', 'pg'])
    symlinkSync(resolve('node_modules', name), join(project, 'node_modules', name));
  return project;
}

/** Runs an npm script of a project: `check lock-server -- --format json`. */
export const npmRun = (project: string, line: string): Promise<Ended> =>
  ended(spawn('npm', ['run', '--silent', ...line.split(' ')], { cwd: project }));
