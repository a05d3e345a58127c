import { type ChildProcess, spawn } from 'node:child_process';
import { setMaxListeners } from 'node:events';
import { mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { inject, TestRunner } from 'vitest';

/** A folder for the files of all tests in this process. */
export const folder = mkdtempSync(join(inject('folderOfRun'), 'holds-'));

/** A program of one module. */
export function programOf(code: string, name = 'program'): string {
  const file = join(folder, `${name}.ts`);
  writeFileSync(file, code);
  return file;
}

/** A new folder in which commands find the specs and models of the project. */
export function folderWithSpecs(): string {
  const created = mkdtempSync(join(folder, 'project-'));
  for (const name of ['specs', 'models']) symlinkSync(resolve(name), join(created, name));
  return created;
}

/** The environment of a command that needs no registry. Node.js would read extra certificates at each start, which takes 0.1 s. */
export const offlineEnv = (): NodeJS.ProcessEnv => ({
  ...process.env,
  NODE_EXTRA_CA_CERTS: undefined,
});

/** How a program ended, and what it printed. */
export interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** What a test does after each output of a program. */
type Meanwhile = (child: ChildProcess, said: Omit<Ended, 'code'>) => void;

/** Sends one signal as soon as a program has said something, or some milliseconds later. */
export function interruptAt(said: RegExp, wait = 0): Meanwhile {
  let isSent = false;
  return (child, { out, err }) => {
    if (isSent || !said.test(out + err)) return;
    isSent = true;
    setTimeout(() => child.kill('SIGINT'), wait);
  };
}

/**
 * Runs a command as a user does, in a process of its own and without a terminal.
 * @param script a program, or `check` or `replay` for the command of that name
 * @param meanwhile called after each output
 */
export function started(
  args: readonly string[],
  script = 'check',
  env: Readonly<Record<string, string>> = {},
  cwd = process.cwd(),
  meanwhile: Meanwhile = () => {},
): Promise<Ended> {
  const start = script.endsWith('.ts')
    ? [resolve('checker/commands/cli/start.mjs'), resolve(script)]
    : [resolve('checker/commands/cli/holds.mjs'), script];
  const child = spawn(process.execPath, [...start, ...args], {
    cwd,
    stdio: ['ignore', 'pipe', 'pipe'],
    // npm writes to standard error, too.
    env: { ...offlineEnv(), npm_config_loglevel: 'silent', ...env },
  });
  return ended(child, meanwhile);
}

/** Collects the output of a process until it ends. If the test times out first, the process is killed, so that it does not slow down the others. */
export function ended(child: ChildProcess, meanwhile: Meanwhile = () => {}): Promise<Ended> {
  const signal = TestRunner.getCurrentTest()?.context.signal;
  // A test may run any number of processes, so many listeners are no sign of a leak.
  if (signal) setMaxListeners(0, signal);
  signal?.addEventListener('abort', () => child.kill('SIGKILL'));
  const said = { out: '', err: '' };
  for (const [name, stream] of [['out', child.stdout] as const, ['err', child.stderr] as const])
    stream?.on('data', (data) => {
      said[name] += data;
      meanwhile(child, said);
    });
  return new Promise((resolve) => child.on('close', (code) => resolve({ code, ...said })));
}
