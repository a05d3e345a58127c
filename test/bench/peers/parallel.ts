/** Compares the wall times of long searches on one core, on two, and in TLC with two workers. */
import { copyFileSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../../checker/language/errors.ts';
import { installedPackages } from '../../e2e/package/harnesses.ts';
import { captionOf, headerOf, lineOf, twoDigits, writeBlock } from '../figures.ts';
import { run, warmUp } from '../run.ts';
import type { ParallelCase } from './cases.ts';
import { type Peer, type PeerPaths, tlcPeer } from './checkers.ts';
import { agreedCountOf, type Search, usageOf, versionsOf } from './compare.ts';

const WORKERS = 2;

/** The options of Holds, by the heading of their column. */
const STRATEGIES = {
  bfs: '--strategy bfs',
  parallel: `--strategy parallel --workers ${WORKERS}`,
};

const CHECKERS = [...Object.keys(STRATEGIES), 'TLC'];

const HEADER = headerOf(['case'], ['states', ...CHECKERS, 'bfs ÷ parallel', 'TLC ÷ parallel']);

/** Runs a case that needs packages in a temporary folder beside them. */
async function* searchesOf(
  { holds, project }: ParallelCase,
  tlc: Peer | undefined,
  rounds: number,
) {
  if (project === undefined) return yield* takeTurns(holds, tlc, rounds);
  const folder = mkdtempSync(join('test', '.bench-'));
  try {
    symlinkSync(installedPackages(project), join(folder, 'node_modules'));
    const [file = ''] = holds.split(' ');
    copyFileSync(join(project, file), join(folder, file));
    yield* takeTurns(join(folder, holds), tlc, rounds);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function* takeTurns(
  args: string,
  tlc: Peer | undefined,
  rounds: number,
): AsyncGenerator<Search> {
  for (const options of Object.values(STRATEGIES)) await warmUp(`${args} ${options}`);
  for (let round = 0; round < rounds; round++) {
    for (const [checker, options] of Object.entries(STRATEGIES)) {
      const { report, ...usage } = await run(`${args} ${options}`);
      yield { checker, states: report.states, ...usage };
    }
    if (tlc && 'run' in tlc) yield { checker: tlc.name, ...tlc.run() };
  }
}

const describeSearch = ({ checker, states, seconds, cpuSeconds, megabytes }: Search): string =>
  `  ${checker}: ${states.toLocaleString('en')} states, ${seconds.toFixed(1)} s (CPU ${cpuSeconds.toFixed(1)} s), ${megabytes.toFixed(0)} MB`;

/** @throws PeerError if the searches count different states */
export function parallelRowOf(name: string, searches: readonly Search[]): string {
  const usages = CHECKERS.map((checker) => usageOf(checker, searches));
  const [bfs, parallel, tlc] = usages;
  return lineOf([
    name,
    agreedCountOf(name, searches).toLocaleString('en'),
    ...usages.map((usage) =>
      usage ? `${twoDigits(usage.seconds)} s, ${twoDigits(usage.megabytes)} MB` : '',
    ),
    ...[bfs, tlc].map((usage) =>
      usage && parallel ? twoDigits(usage.seconds / parallel.seconds) : '',
    ),
  ]);
}

/** Prints each run as soon as it ends, and then a Markdown table. */
export async function compareParallelSearches(
  cases: readonly (readonly [name: string, model: ParallelCase])[],
  rounds: number,
  options: PeerPaths & { readonly write?: true },
): Promise<void> {
  const lines = [HEADER];
  const all: Search[] = [];
  for (const [name, model] of cases) {
    const tlc = model.tlc && tlcPeer(model.tlc, options, WORKERS);
    if (tlc && 'skipped' in tlc) {
      if (options.write) throw new UsageError(`--write needs TLC: ${tlc.skipped}`);
      console.log(`Skipped TLC for '${name}': ${tlc.skipped}.`);
    }
    console.log(name);
    const searches: Search[] = [];
    for await (const search of searchesOf(model, tlc, rounds)) {
      console.log(describeSearch(search));
      searches.push(search);
    }
    lines.push(parallelRowOf(name, searches));
    all.push(...searches);
  }
  lines.push(captionOf(rounds, versionsOf(all)));
  console.log(`\n${lines.join('\n')}`);
  if (options.write) writeBlock('parallel searches', lines);
}
