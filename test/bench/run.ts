import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { UsageError } from '../../checker/language/errors.ts';
import { EDITED_SPEC } from './cases.ts';

/** The folder of this checkout. */
export const HERE: string = fileURLToPath(new URL('../..', import.meta.url));

/** What a command used, from its start to its end. */
export interface Usage {
  readonly seconds: number;
  /** The CPU time of all its processes, which depends less on what else the machine does. */
  readonly cpuSeconds: number;
  /** The peak of its memory; of several processes, the sum of their peaks. */
  readonly megabytes: number;
}

/** What the command reports of its searches. */
interface Report {
  readonly states: number;
  readonly transitions: number;
  readonly seconds: number;
  readonly bytesPerState: number;
  readonly modelRuns?: number;
  readonly covering?: true;
}

export interface Run extends Usage {
  readonly report: Report;
}

/** A core that this process may use, as `taskset` numbers it; undefined without that program. */
export function coreToPin(): string | undefined {
  const args = ['--cpu-list', '--pid', `${process.pid}`];
  const { status, stdout } = spawnSync('taskset', args, { encoding: 'utf8' });
  return status === 0 ? /\d+$/.exec(stdout.trim())?.[0] : undefined;
}

/**
 * Runs `npm run check` with some arguments, as a user does.
 * @param folder a checkout, perhaps of an earlier commit
 * @param core the only core that the command may use
 * @throws UsageError if this checkout cannot read the spec or the arguments
 */
export async function run(args: string, folder = HERE, core?: string): Promise<Run> {
  const { scripts } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const words = `${scripts.check} ${args} --format json`.split(' ').slice(1);
  const pinning = core === undefined ? [] : ['taskset', '--cpu-list', core];
  const command = [...pinning, process.execPath, ...words];
  const edited = args.startsWith(EDITED_SPEC) ? editSpec(folder) : undefined;
  try {
    const { code, out, err, ...usage } = await measureCommand(command, folder);
    if (code === 2) throw new UsageError(err.trim().split('\n', 1).join());
    // A search that stops at a limit that is given ends with 3.
    if (code !== 0 && !(code === 3 && args.includes('--max-')))
      throw new Error(`check ${args} ended with ${code}: ${err}`);
    return { ...usage, report: JSON.parse(out) };
  } finally {
    if (edited !== undefined) rmSync(edited);
  }
}

/** Runs a command of Node.js, and returns its exit code, its output and what it used. */
export async function measureCommand(command: readonly string[], cwd: string) {
  const notes = mkdtempSync(join(tmpdir(), 'holds-usage-'));
  const hook = `--require "${join(HERE, 'test/bench/usage.cjs')}"`;
  const NODE_OPTIONS = [process.env['NODE_OPTIONS'], hook].join(' ');
  const env = { ...process.env, NODE_OPTIONS, BENCH_USAGE: notes };
  try {
    const begun = performance.now();
    const result = await ended(command, { cwd, env, maxBuffer: Infinity });
    return { ...result, seconds: (performance.now() - begun) / 1000, ...usageIn(notes) };
  } finally {
    rmSync(notes, { recursive: true });
  }
}

/** Writes a version of `EDITED_SPEC` that no cache has seen, and returns its path. */
function editSpec(folder: string): string {
  const file = join(folder, `specs/${EDITED_SPEC}.ts`);
  const original = readFileSync(join(folder, 'specs/lock-server.ts'), 'utf8');
  writeFileSync(
    file,
    original.replace("about: '", `name: '${EDITED_SPEC}', about: '${Date.now()}: `),
  );
  return file;
}

/** Fills the caches of a case: earlier releases store the bytecode only in the second run. */
export async function warmUp(args: string, folder = HERE): Promise<void> {
  for (let round = 0; round < 2; round++) await run(`${args} --max-states 1`, folder);
}

const ended = ([program = '', ...args]: readonly string[], options: object) =>
  new Promise<{ readonly code: unknown; readonly out: string; readonly err: string }>((resolve) => {
    execFile(program, args, { ...options, encoding: 'utf8' }, (error, out, err) =>
      resolve({ code: error === null ? 0 : (error.code ?? error.signal), out, err }),
    );
  });

/** What all processes used: the last line of each has it. */
function usageIn(notes: string): Omit<Usage, 'seconds'> {
  const all = readdirSync(notes).map((name): NodeJS.ResourceUsage => {
    const lines = readFileSync(join(notes, name), 'utf8').trim().split('\n');
    return JSON.parse(lines.at(-1) ?? '');
  });
  const sum = (of: (one: NodeJS.ResourceUsage) => number) =>
    all.reduce((total, one) => total + of(one), 0);
  return {
    cpuSeconds: sum((one) => one.userCPUTime + one.systemCPUTime) / 1e6,
    megabytes: sum(({ maxRSS }) => maxRSS) / 1024,
  };
}
