import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync } from 'node:fs';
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

/** Runs a script of a project as `npm run` would, but without the time that npm takes to start: `check lock-server -- --format json`. */
export function runScript(project: string, line: string): Promise<Ended> {
  const words = Array.from(line.matchAll(/'([^']*)'|\S+/g), ([word, quoted]) => quoted ?? word);
  const [name = '', ...args] = words.filter((word) => word !== '--');
  const { scripts } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'));
  const [program, ...start] = scripts[name].split(' ');
  return ended(spawn(program, [...start, ...args], { cwd: project }));
}

/** Runs a script of a project through npm. */
export const npmRun = (project: string, line: string): Promise<Ended> =>
  ended(spawn('npm', ['run', '--silent', ...line.split(' ')], { cwd: project }));
