/** Runs the first stage of `.ci/run` with a path that has only mock commands, so that it cannot install anything. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';

interface Machine {
  /** The mock programs, by their paths: `bin/` is on the path, and `debian/` stands for Debian's folder of PostgreSQL versions. */
  readonly programs: readonly string[];
  readonly isRoot?: boolean;
  readonly env?: Readonly<Record<string, string>>;
}

/** The mock of `npm` ends the script with this code, when the first stage has passed. */
const REACHED_NPM = 42;

function runOn({ programs, isRoot = false, env = {} }: Machine) {
  const folder = mkdtempSync(join(tmpdir(), 'holds-gate-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (path: string, script: string) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), `#!/bin/bash\n${script}\n`, { mode: 0o755 });
  };
  for (const path of programs) write(path, `echo "${path.replace('bin/', '')} $*"`);
  write('bin/env', 'shift; "$@"');
  write('bin/dirname', 'echo .ci');
  write('bin/id', `[ "$*" = -u ] && echo ${isRoot ? 0 : 1000}`);
  write('bin/npm', `exit ${REACHED_NPM}`);
  write('.ci/run', readFileSync('.ci/run', 'utf8').replaceAll('/usr/lib/postgresql', 'debian'));
  const { status, stdout, stderr } = spawnSync('/bin/bash', ['.ci/run'], {
    cwd: folder,
    env: { PATH: join(folder, 'bin'), ...env },
    encoding: 'utf8',
  });
  return { status, commands: stdout.split('\n').filter(Boolean), stderr };
}

const INSTALLERS = ['bin/apt-get', 'bin/sudo'];
const INSTALL = 'apt-get install --yes --no-install-recommends redis-server chromium postgresql';

describe.skipIf(process.platform === 'win32')('.ci/run', () => {
  test('installs the missing programs as root', () => {
    expect(runOn({ programs: INSTALLERS, isRoot: true })).toMatchObject({
      status: REACHED_NPM,
      commands: ['apt-get update', INSTALL],
    });
  });

  test('installs them with sudo on a CI runner', () => {
    expect(runOn({ programs: INSTALLERS, env: { CI: 'true' } })).toMatchObject({
      status: REACHED_NPM,
      commands: [
        'sudo env DEBIAN_FRONTEND=noninteractive apt-get update',
        `sudo env DEBIAN_FRONTEND=noninteractive ${INSTALL}`,
      ],
    });
  });

  test.each<[string, Machine]>([
    ["on a contributor's machine", { programs: INSTALLERS }],
    ['with CI=false', { programs: INSTALLERS, env: { CI: 'false' } }],
    ['without apt-get', { programs: [], isRoot: true }],
  ])('names them and stops %s', (_, machine) => {
    expect(runOn(machine)).toEqual({
      status: 1,
      commands: [],
      stderr: expect.stringContaining('are missing: redis-server chromium postgresql.'),
    });
  });

  test.each(['bin/postgres', 'debian/15/bin/postgres'])('finds %s', (postgres) => {
    const programs = [...INSTALLERS, 'bin/redis-server', 'bin/google-chrome', postgres];
    expect(runOn({ programs })).toMatchObject({ status: REACHED_NPM, commands: [] });
  });

  test('accepts the browser that CHROMIUM names', () => {
    const machine = { programs: ['bin/redis-server', 'bin/postgres'], env: { CHROMIUM: 'chrome' } };
    expect(runOn(machine).status).toBe(REACHED_NPM);
  });

  test('installs PostgreSQL for root if the user postgres is missing', () => {
    const programs = [...INSTALLERS, 'bin/redis-server', 'bin/chromium', 'bin/postgres'];
    expect(runOn({ programs, isRoot: true }).commands.at(-1)).toMatch(/recommends postgresql$/);
  });
});
