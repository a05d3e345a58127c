/** Runs `check-history.go`, which the user has built in a checkout of Porcupine. */

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UsageError } from '../../../checker/language/errors.ts';
import { parseEntries } from '../../../checker/systems/histories/parse-entries.ts';
import { toJsonLines } from '../../support/simulated-histories.ts';
import { PeerError } from '../peers/checkers.ts';
import type { Usage } from '../run.ts';

const MAX_CPU_SECONDS = 10;
const MAX_KILOBYTES = 4 * 2 ** 20;

/** The verdict of each file, which is missing if a limit came first. */
export interface Checked extends Usage {
  readonly verdicts: readonly string[];
}

/** @throws UsageError if the program has not been built */
export function programIn(checkout: string): string {
  const program = resolve(checkout, 'check-history');
  if (existsSync(program)) return program;
  throw new UsageError(
    `${program} does not exist; docs/explanations/performance.md says how to build it`,
  );
}

/** The published histories whose paths match. One of them is empty. */
export function publishedFiles(checkout: string, pattern: RegExp): readonly string[] {
  const folder = resolve(checkout, 'test_data');
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => pattern.test(path))
    .map((path) => join(folder, path))
    .filter((path) => statSync(path).size > 0);
}

/** Converts histories to JSON Lines in `folder`, which is not timed, and checks them. */
export function runPorcupine(
  program: string,
  object: string,
  files: readonly string[],
  folder: string,
): Checked {
  const converted = files.map((file, index) => {
    const { entries } = parseEntries(file, readFileSync(file, 'utf8').split('\n'));
    const lines = entries.flatMap(({ isClient, process, type, f, key, value }) =>
      isClient ? { process, type, f, key, value } : [],
    );
    writeFileSync(join(folder, `${index}.peer`), toJsonLines(lines).join('\n'));
    return `${index}.peer`;
  });
  const limited = `ulimit -t ${MAX_CPU_SECONDS}; ulimit -v ${MAX_KILOBYTES}; exec "$@"`;
  const args = [
    '-q',
    '-o',
    'usage.json',
    '-f',
    '[%e, %U, %S, %M]',
    'sh',
    '-c',
    limited,
    'sh',
    program,
    object,
    ...converted,
  ];
  const { error, status, stdout, stderr } = spawnSync('time', args, {
    cwd: folder,
    encoding: 'utf8',
  });
  if (error) throw new UsageError('put GNU time on the PATH');
  const isAtLimit = Number(status) > 128 || /out of memory|cannot allocate/.test(stderr);
  if (status !== 0 && !isAtLimit) throw new PeerError(`Porcupine failed:\n${stderr}`);
  const [seconds, user, system, kilobytes]: [number, number, number, number] = JSON.parse(
    readFileSync(join(folder, 'usage.json'), 'utf8'),
  );
  const verdicts = stdout.match(/\w+/g) ?? [];
  return { verdicts, seconds, cpuSeconds: user + system, megabytes: kilobytes / 1024 };
}
