/** Importing this module makes a test file begin with `npm run init`, and remove its projects at the end. */

import { execFileSync, spawnSync } from 'node:child_process';
import {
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
import { afterAll, beforeAll } from 'vitest';

/** The projects of users, outside of the repository. */
export const folder = mkdtempSync(join(tmpdir(), 'holds-users-'));
// Each project has its own node_modules, so removing them all takes minutes on a busy disk.
afterAll(() => rmSync(folder, { recursive: true }), 600_000);

/** Runs a command in a folder. Returns its exit code and its output. */
export function ran(command: string, cwd: string, settings: NodeJS.ProcessEnv = {}) {
  // Removes the settings of the npm that runs these tests, and the signs of CI, with which pnpm and Yarn freeze the lock file.
  // Behind a proxy, they still need the machine's certificates.
  const own = Object.entries(process.env).filter(
    ([name]) => !/^(CI$|GITHUB_ACTIONS$|npm_|NODE_(?!EXTRA_CA_CERTS)|VITEST)/.test(name),
  );
  const [program = '', ...args] = command.split(' ');
  const env = { ...Object.fromEntries(own), ...settings };
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, env, encoding: 'utf8' });
  return { code: status, printed: stdout, out: stdout + stderr };
}

/** Commands that ask a registry, which may fail for a moment. */
const INSTALLING = /^(npm|npx --yes .*) (install|add)\b/;

/** Runs commands that must succeed. Returns the output of the last. */
export function done(cwd: string, ...commands: readonly string[]): string {
  let last = '';
  for (const command of commands) {
    let { code, out } = ran(command, cwd);
    for (let again = 0; code !== 0 && again < 2 && INSTALLING.test(command); again++)
      ({ code, out } = ran(command, cwd));
    if (code !== 0) throw new Error(`${command} ended with exit code ${code}:\n${out}`);
    last = out;
  }
  return last;
}

/** Writes files into a folder of `folder`, and returns its path. */
export function written(name: string, files: Readonly<Record<string, string>>): string {
  const place = join(folder, name);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(place, path)), { recursive: true });
    writeFileSync(join(place, path), text);
  }
  return place;
}

export const { version, scripts, devDependencies } = JSON.parse(
  readFileSync('package.json', 'utf8'),
);
/** The project that `npm run init` creates. The others install its packed file. */
export const FIRST = join(folder, 'new/first');
export const PACKED = join(FIRST, `holds-${version}.tgz`);
export const installed = join(FIRST, 'node_modules/holds');

/** `npm run init` rebuilds an outdated `dist/`, which other tests are importing, so it runs in a copy of the clone. */
export const CLONE = join(folder, 'holds');

beforeAll(() => {
  mkdirSync(CLONE);
  const names = readdirSync('.').filter((name) => !['.git', 'node_modules', 'test'].includes(name));
  execFileSync('cp', ['-R', ...names, CLONE]);
  symlinkSync(resolve('node_modules'), join(CLONE, 'node_modules'));
  done(CLONE, `npm run init -- ${FIRST}`);
}, 600_000);
