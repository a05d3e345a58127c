/** Runs TLC and Spin, and reads their output. */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { UsageError } from '../../../checker/language/errors.ts';
import { HERE, type Usage } from '../run.ts';
import { CHECKOUTS, type PeerCase } from './cases.ts';

const MODELS = join(HERE, 'test/bench/peers');

/** What a peer prints about a complete search without a violation. */
interface Pass {
  readonly states: number;
  readonly version: string;
}

/** A peer that is ready to check one case, or the reason why it cannot. */
export type Peer =
  | { readonly name: string; readonly run: () => Pass & Usage }
  | { readonly name: string; readonly skipped: string };

export interface PeerPaths {
  /** The file `tla2tools.jar`. */
  readonly tlc?: string;
  /** A checkout of tlaplus/Examples. */
  readonly examples?: string;
  /** A checkout of ongardie/raft.tla. */
  readonly raft?: string;
  /** A checkout of pingcap/tla-plus. */
  readonly pingcap?: string;
}

/** A peer failed, or counted other states than Holds. */
export class PeerError extends Error {}

/** The peers that have a model of a case. */
export const peersOf = ({ tlc, spin }: PeerCase, paths: PeerPaths): readonly Peer[] => [
  tlcPeer(tlc, paths),
  ...(spin ? [spinPeer(spin)] : []),
];

/** Like Holds, TLC gets by default a worker for each core that this process may use. */
export function tlcPeer(
  { module, config = module, checkout, folder = '' }: PeerCase['tlc'],
  { tlc, ...checkouts }: PeerPaths,
  workers = availableParallelism(),
): Peer {
  const skip = (skipped: string) => ({ name: 'TLC', skipped });
  if (tlc === undefined) return skip('pass --tlc with the path of tla2tools.jar');
  const jar = existingPath('--tlc', tlc);
  const sources = [MODELS];
  if (checkout !== undefined) {
    const root = checkouts[checkout];
    if (root === undefined)
      return skip(`pass --${checkout} with a checkout of ${CHECKOUTS[checkout]}`);
    sources.unshift(existingPath(`--${checkout}`, join(root, folder)));
  }
  const missing = missingPrograms('java', 'time');
  if (missing) return skip(missing);
  const java = ['java', '-XX:+UseParallelGC', '-Duser.home=.', '-cp', jar, 'tlc2.TLC'];
  const options = ['-workers', `${workers}`, '-lncheck', 'final', '-config', config];
  const command = [...java, ...options, module];
  return { name: 'TLC', run: () => timeCommand(command, sources, parseTlc) };
}

function spinPeer({ file, options }: NonNullable<PeerCase['spin']>): Peer {
  const skipped = missingPrograms('spin', 'gcc', 'time');
  if (skipped) return { name: 'Spin', skipped };
  // Each model is one process, so partial-order reduction would only cost time.
  const script = `spin -a ${file} && gcc -O2 -DSAFETY -DNOREDUCE -o pan pan.c && ./pan ${options}`;
  return { name: 'Spin', run: () => timeCommand(['sh', '-c', script], [MODELS], parseSpin) };
}

function existingPath(option: string, path: string): string {
  if (existsSync(path)) return resolve(path);
  throw new UsageError(`${resolve(path)} does not exist; check the path after ${option}`);
}

function missingPrograms(...programs: readonly string[]): string | undefined {
  const missing = programs.filter((program) => spawnSync(program, ['-V']).error);
  return missing.length > 0 ? `put ${missing.join(', ')} on the PATH` : undefined;
}

/** Runs a command under GNU time, in a temporary folder with the files of all `sources`. Later ones overwrite earlier ones. */
function timeCommand(
  command: readonly string[],
  sources: readonly string[],
  parse: (output: string) => Pass | undefined,
): Pass & Usage {
  const cwd = mkdtempSync(join(tmpdir(), 'holds-peer-'));
  try {
    for (const source of sources) cpSync(source, cwd, { recursive: true });
    // Without this file in its home folder, TLC looks for a server that collects usage statistics.
    mkdirSync(join(cwd, '.tlaplus'));
    writeFileSync(join(cwd, '.tlaplus/esc.txt'), 'NO_STATISTICS\n');
    const args = ['-o', 'usage.json', '-f', '[%e, %U, %S, %M]', ...command];
    const { status, stdout, stderr } = spawnSync('time', args, { cwd, encoding: 'utf8' });
    const pass = status === 0 && parse(stdout);
    if (!pass) throw new PeerError(`${command.join(' ')} did not pass:\n${stdout}${stderr}`);
    const [seconds, user, system, kilobytes]: [number, number, number, number] = JSON.parse(
      readFileSync(join(cwd, 'usage.json'), 'utf8'),
    );
    return { ...pass, seconds, cpuSeconds: user + system, megabytes: kilobytes / 1024 };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

export function parseTlc(output: string): Pass | undefined {
  const states = output.match(
    /^\d+ states generated, (\d+) distinct states found, 0 states left/m,
  )?.[1];
  if (states === undefined || !output.includes('No error has been found')) return undefined;
  const version = output.match(/^TLC2 Version (.+)/m)?.[1] ?? 'unknown';
  const java = output.match(/ (\S+) \S+, \w+FPSet/)?.[1] ?? 'unknown';
  return { states: Number(states), version: `TLC ${version} on Java ${java}` };
}

/** Spin's verifier exits with code 0 even after a violation, or a search that was cut short. */
export function parseSpin(output: string): Pass | undefined {
  const states = output.match(/^ *(\d+) states, stored/m)?.[1];
  const isCutShort = /Search not completed|max search depth too small/.test(output);
  if (states === undefined || isCutShort || !output.includes('errors: 0')) return undefined;
  const version = output.match(/Spin Version (\S+)/)?.[1] ?? 'unknown';
  return { states: Number(states), version: `Spin ${version}` };
}
