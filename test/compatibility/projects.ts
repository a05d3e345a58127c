import { execFileSync, spawn } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { type Ended, ended, folder, offlineEnv } from '../unit/commands/cli/started.ts';

/** Makes the present checker available in a folder. A program that imports through a link is not cached, so the index is a real file. */
function linkChecker(target: string): void {
  mkdirSync(target);
  for (const name of readdirSync('checker'))
    if (name !== 'index.ts') symlinkSync(resolve('checker', name), join(target, name));
  const index = JSON.stringify(resolve('checker/index.ts'));
  writeFileSync(join(target, 'index.ts'), `export * from ${index};\n`);
}

/** A copy of a project that was written for an earlier version, in a folder of its own, with the present checker. */
export function projectOf(version: string): string {
  const project = mkdtempSync(join(folder, `${version}-`));
  const original = resolve('test/compatibility', version);
  // What the project has under this name serves the type check alone.
  const checker = join(original, 'checker');
  cpSync(original, project, { recursive: true, filter: (path) => path !== checker });
  return withChecker(project);
}

/** A project with the catalogue of a commit and its saved results, and with the present checker. */
export function catalogueOf(commit: string): string {
  const project = mkdtempSync(join(folder, `${commit}-`));
  const archive = `${project}.tar`;
  const paths = ['models', 'specs', 'counterexamples', 'package.json'];
  execFileSync('git', ['archive', '--output', archive, commit, ...paths]);
  execFileSync('tar', ['-xf', archive, '-C', project]);
  return withChecker(project);
}

function withChecker(project: string): string {
  linkChecker(join(project, 'checker'));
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
  return ended(spawn(program, [...start, ...args], { cwd: project, env: offlineEnv() }));
}

/** Runs a script of a project through npm. */
export const npmRun = (project: string, line: string): Promise<Ended> =>
  ended(spawn('npm', ['run', '--silent', ...line.split(' ')], { cwd: project }));

/** Reads a JSON file of a project. */
export const jsonIn = (project: string, file: string) =>
  JSON.parse(readFileSync(join(project, file), 'utf8'));

/** Runs `check`, and returns the exit code, the text report, and the fields of the JSON report. */
export async function runCheck(project: string, line: string) {
  const { code, out } = await runScript(project, `check ${line} --output json=report.json`);
  return { code, out, ...jsonIn(project, 'report.json') };
}
