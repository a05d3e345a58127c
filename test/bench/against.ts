import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { UsageError } from '../../checker/language/errors.ts';
import { SHARED_FILES } from './cases.ts';
import type { Figures } from './figures.ts';
import { HERE, type Run, run, type Usage, warmUp } from './run.ts';

/** What a case takes at an earlier commit and in this checkout: the medians. */
export interface Comparison {
  readonly old: Usage;
  readonly now: Usage;
  /** The numbers of states, if they differ. */
  readonly states?: readonly [old: number, now: number];
}

/**
 * Measures a case in both checkouts, in pairs of runs, since the speed of a machine changes from minute to minute.
 * @param folder the checkout of the earlier commit
 * @param pairs how often the case is measured in both
 * @param core the core that the runs of a pair share, with one worker each. Whatever slows down one of them then slows down the other, so
 * the ratio of their CPU times repeats within 2 %. Without a core, they take turns.
 * @returns why the earlier commit cannot run the case, if so
 */
export async function compare(
  args: string,
  folder: string,
  pairs: number,
  core?: string,
): Promise<(Comparison & { readonly now: Figures }) | string> {
  try {
    await warmUp(args, folder);
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
  await warmUp(args);
  const old: Run[] = [];
  const now: Run[] = [];
  for (let pair = 0; pair < pairs; pair++) {
    const runs = await runPair(args, folder, core);
    old.push(runs[0]);
    now.push(runs[1]);
  }
  const [before = 0, after = 0] = [old, now].map(([first]) => first?.report.states);
  return {
    old: medians(old),
    now: { ...medians(now), states: after, transitions: now[0]?.report.transitions ?? 0 },
    ...(before !== after && { states: [before, after] }),
  };
}

async function runPair(args: string, folder: string, core?: string): Promise<[old: Run, now: Run]> {
  if (core === undefined) return [await run(args, folder), await run(args)];
  const alone = `${args} --workers 1`;
  return Promise.all([run(alone, folder, core), run(alone, HERE, core)]);
}

const FIGURES = ['seconds', 'cpuSeconds', 'megabytes'] as const;

const usage = (of: (figure: keyof Usage) => number): Usage => ({
  seconds: of('seconds'),
  cpuSeconds: of('cpuSeconds'),
  megabytes: of('megabytes'),
});

export const medians = (all: readonly Usage[]): Usage =>
  usage((figure) => medianOf(all.map((one) => one[figure])));

/** The median of some numbers; for an even count the mean of the two in the middle. */
export function medianOf(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  const middle = sorted.slice((sorted.length - 1) >> 1, (sorted.length >> 1) + 1);
  return middle.reduce((sum, number) => sum + number, 0) / middle.length;
}

/** The sum of all cases. */
export function together(all: readonly Comparison[]): Comparison {
  const sum = (side: 'old' | 'now') =>
    usage((figure) => all.reduce((total, one) => total + one[side][figure], 0));
  return { old: sum('old'), now: sum('now') };
}

const row = (name: string, cells: readonly string[]): string =>
  [name.padEnd(40), ...cells.map((cell) => cell.padStart(9))].join('');

export const HEADER: string = [
  row('', ['seconds', '', '', 'CPU time', '', '', 'megabytes']),
  row(
    '',
    FIGURES.flatMap(() => ['old', 'new', 'new/old']),
  ),
].join('\n');

/** One row of the table that `HEADER` begins. */
export function rowOf(name: string, compared: Comparison | string): string {
  if (typeof compared === 'string') return `${name.padEnd(40)}    not there: ${compared}`;
  const { old, now, states } = compared;
  const cells = FIGURES.flatMap((figure) => {
    const digits = figure === 'megabytes' ? 0 : 1;
    const [before, after] = [old[figure], now[figure]];
    return [before.toFixed(digits), after.toFixed(digits), (after / before).toFixed(2)];
  });
  return row(name, cells) + (states ? `    other states: ${states.join(', now ')}` : '');
}

const git = (...args: readonly string[]): string =>
  execFileSync('git', args, { cwd: HERE, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });

function commitOf(revision: string): string {
  try {
    return git('rev-parse', '--verify', '--end-of-options', `${revision}^{commit}`).trim();
  } catch {
    throw new UsageError(`there is no commit ${revision}`);
  }
}

/**
 * Writes the files of a commit, its packages, and today's models of the cases into a temporary folder, which is removed when this process ends.
 * @param revision the commit, in any form that git understands
 * @returns the folder
 * @throws UsageError if there is no such commit
 */
export async function checkOut(revision: string): Promise<string> {
  const commit = commitOf(revision);
  const folder = mkdtempSync(join(tmpdir(), 'holds-bench-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  // Without a listener an interrupt would end the process without the event `exit`.
  process.once('SIGINT', () => process.exit(130));
  const archive = join(folder, 'commit.tar');
  git('archive', '--output', archive, commit);
  execFileSync('tar', ['-xf', archive, '-C', folder]);
  for (const path of SHARED_FILES)
    cpSync(join(HERE, path), join(folder, path), { recursive: true });
  const lockOf = (place: string) => readFileSync(join(place, 'package-lock.json'), 'utf8');
  if (lockOf(folder) === lockOf(HERE)) linkPackages(folder);
  else
    execFileSync('npm', ['ci', '--ignore-scripts', '--loglevel=error'], {
      cwd: folder,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  // A bundle is cached only if its sources are at least a second old.
  await setTimeout(1000);
  return folder;
}

/** Links the packages one by one, because no bundle is cached in a `node_modules` that is itself a link. */
function linkPackages(folder: string): void {
  const [from, to] = [join(HERE, 'node_modules'), join(folder, 'node_modules')];
  mkdirSync(to);
  for (const name of readdirSync(from))
    if (name !== '.cache') symlinkSync(join(from, name), join(to, name));
}
