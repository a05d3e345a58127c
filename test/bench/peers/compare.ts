import { availableParallelism } from 'node:os';
import { UsageError } from '../../../checker/language/errors.ts';
import { pluralise } from '../../../checker/output/text/numbers.ts';
import { medianOf, medians } from '../against.ts';
import { captionOf, headerOf, lineOf, twoDigits, writeBlock } from '../figures.ts';
import { run, type Usage, warmUp } from '../run.ts';
import type { PeerCase } from './cases.ts';
import { type Peer, PeerError, type PeerPaths, peersOf } from './checkers.ts';

const CHECKERS = ['Holds', 'TLC', 'Spin'];

/** The option with which Holds only samples a symmetry, and the `checker` of such a run. */
const SAMPLED = '--symmetry on';

const HEADER = headerOf(['case'], ['states', ...CHECKERS, 'TLC ÷ Holds']);

/** One run of a checker. */
export interface Search extends Usage {
  readonly checker: string;
  readonly states: number;
  readonly version?: string;
}

/** The checkers take turns, because the speed of a machine changes from minute to minute. */
async function measureCase(
  { holds: args, isSymmetric }: PeerCase,
  peers: readonly Peer[],
  rounds: number,
): Promise<readonly Search[]> {
  await warmUp(args);
  const searches: Search[] = [];
  for (let round = 0; round < rounds; round++) {
    const { report, ...usage } = await run(args);
    searches.push({ checker: 'Holds', states: report.states, ...usage });
    if (isSymmetric) {
      const { report, ...usage } = await run(`${args} ${SAMPLED}`);
      searches.push({ checker: SAMPLED, states: report.states, ...usage });
    }
    for (const peer of peers)
      if ('run' in peer) searches.push({ checker: peer.name, ...peer.run() });
  }
  return searches;
}

/** The medians of one checker, unless it was skipped. */
export function usageOf(name: string, searches: readonly Search[]): Usage | undefined {
  const own = searches.filter(({ checker }) => checker === name);
  return own.length > 0 ? medians(own) : undefined;
}

export const versionsOf = (searches: readonly Search[]): ReadonlySet<string> =>
  new Set(searches.flatMap(({ version }) => version ?? []));

/** @throws PeerError if the checkers count different states */
export function agreedCountOf(name: string, searches: readonly Search[]): number {
  const counts = new Set(searches.map(({ states }) => states));
  if (counts.size > 1) {
    const all = new Set(searches.map(({ checker, states }) => `${states} (${checker})`));
    throw new PeerError(
      `The state counts of '${name}' differ: ${[...all].join(' and ')}. Compare the models.`,
    );
  }
  const [states = 0] = counts;
  return states;
}

function tlcRatioOf(searches: readonly Search[]): number | undefined {
  const [holds, tlc] = [usageOf('Holds', searches), usageOf('TLC', searches)];
  return holds && tlc && tlc.cpuSeconds / holds.cpuSeconds;
}

/**
 * @param showsWallTime whether to add the wall time, which says more than the CPU time only on several cores
 * @throws PeerError if the checkers count different states
 */
export function rowOf(name: string, searches: readonly Search[], showsWallTime = false): string {
  const states = agreedCountOf(name, searches);
  const cells = CHECKERS.map((checker) => {
    const usage = usageOf(checker, searches);
    if (usage === undefined) return '';
    const wall = showsWallTime ? ` (wall ${twoDigits(usage.seconds)} s)` : '';
    return `${twoDigits(usage.cpuSeconds)} s${wall}, ${twoDigits(usage.megabytes)} MB`;
  });
  const ratio = tlcRatioOf(searches);
  return lineOf([name, states.toLocaleString('en'), ...cells, ratio ? twoDigits(ratio) : '']);
}

/** The row of a case, and one more if Holds has also run with a sample of its symmetry. Both have the same runs of the peers. */
export function rowsOf(
  name: string,
  searches: readonly Search[],
  showsWallTime = false,
): readonly string[] {
  const row = rowOf(name, searches, showsWallTime);
  if (usageOf(SAMPLED, searches) === undefined) return [row];
  const sampled = searches
    .filter(({ checker }) => checker !== 'Holds')
    .map((search) => (search.checker === SAMPLED ? { ...search, checker: 'Holds' } : search));
  return [row, rowOf(`${name}, with \`${SAMPLED}\``, sampled, showsWallTime)];
}

/** The median and range of TLC's ratio, unless TLC was skipped. */
export function summariseTlc(cases: readonly (readonly Search[])[]): string | undefined {
  const ratios = cases.flatMap((searches) => tlcRatioOf(searches) ?? []);
  if (ratios.length === 0) return undefined;
  const range = `${twoDigits(Math.min(...ratios))} to ${twoDigits(Math.max(...ratios))}`;
  return `The median ratio over ${pluralise(ratios.length, 'case')} is ${twoDigits(medianOf(ratios))}, and the range is ${range}.`;
}

/** Prints what is skipped, and then a Markdown table of Holds and its peers. */
export async function compareWithPeers(
  cases: readonly (readonly [name: string, model: PeerCase])[],
  rounds: number,
  options: PeerPaths & { readonly write?: true },
): Promise<void> {
  const all = cases.map(([name, model]) => ({
    name,
    model,
    peers: peersOf(model, options),
  }));
  const skips = all.flatMap(({ name, peers }) =>
    peers.flatMap((peer) =>
      'skipped' in peer ? `Skipped ${peer.name} for '${name}': ${peer.skipped}.` : [],
    ),
  );
  for (const skip of skips) console.log(skip);
  if (options.write && skips.length > 0)
    throw new UsageError('--write needs every peer, so that the table is complete');
  const comparable = all.filter(({ peers }) => peers.some((peer) => 'run' in peer));
  if (comparable.length === 0) throw new UsageError('every peer was skipped');

  const lines: string[] = [];
  const emit = (line: string) => {
    lines.push(line);
    console.log(line);
  };
  const results: (readonly Search[])[] = [];
  emit(HEADER);
  for (const { name, model, peers } of comparable) {
    const searches = await measureCase(model, peers, rounds);
    results.push(searches);
    for (const row of rowsOf(name, searches, availableParallelism() > 1)) emit(row);
  }
  const summary = summariseTlc(results);
  if (summary) emit(`\n${summary}`);
  emit(captionOf(rounds, versionsOf(results.flat())));
  if (options.write) writeBlock('comparison', lines);
}
