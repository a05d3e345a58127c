import { UsageError } from '../../../checker/language/errors.ts';
import { pluralise } from '../../../checker/output/report/numbers.ts';
import { medianOf } from '../against.ts';
import { headerOf, lineOf, machine, USAGE_COLUMNS, usageCells, writeBlock } from '../figures.ts';
import { run, type Usage, warmUp } from '../run.ts';
import type { PeerCase } from './cases.ts';
import { type Peer, PeerError, type PeerPaths, peersOf, tlcName } from './checkers.ts';

const HEADER = headerOf(
  ['case', 'checker'],
  ['states', ...USAGE_COLUMNS, 'wall ratio', 'CPU ratio'],
);

type Search = Usage & { readonly states: number };

interface PeerResult {
  readonly peer: string;
  readonly version: string;
  /** The peer's CPU time, divided by that of Holds. */
  readonly cpuRatio: number;
}

/**
 * Runs the peers of a case, and emits a row for Holds and for each of them as soon as it is measured.
 * @returns the results of the peers that ran
 * @throws PeerError if one fails, or counts other states than Holds
 */
export function compareCase(
  name: string,
  holds: Search,
  peers: readonly Peer[],
  emit: (row: string) => void,
): readonly PeerResult[] {
  const cpuRatioOf = (search: Search) => search.cpuSeconds / holds.cpuSeconds;
  const cellsOf = (search: Search) => [
    search.states.toLocaleString('en'),
    ...usageCells(search),
    (search.seconds / holds.seconds).toFixed(2),
    cpuRatioOf(search).toFixed(2),
  ];
  emit(lineOf([name, 'Holds', ...cellsOf(holds)]));
  return peers
    .filter((peer) => 'run' in peer)
    .map((peer) => {
      const search = peer.run();
      if (search.states !== holds.states)
        throw new PeerError(
          `The state counts of '${name}' differ: ${holds.states} (Holds) and ${search.states} (${peer.name}). Compare the two models.`,
        );
      emit(lineOf(['', peer.name, ...cellsOf(search)]));
      return { peer: peer.name, version: search.version, cpuRatio: cpuRatioOf(search) };
    });
}

/** The median and range of TLC's CPU ratio with one worker, unless TLC was skipped. */
export function summariseTlc(results: readonly PeerResult[]): string | undefined {
  const ratios = results.filter(({ peer }) => peer === tlcName(1)).map(({ cpuRatio }) => cpuRatio);
  if (ratios.length === 0) return undefined;
  const range = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`;
  return `With one worker, TLC's median CPU ratio over ${pluralise(ratios.length, 'case')} is ${medianOf(ratios).toFixed(2)}, and the range is ${range}.`;
}

/** Prints what is skipped, and then a Markdown table of Holds and its peers. */
export async function compareWithPeers(
  cases: readonly (readonly [name: string, model: PeerCase])[],
  options: PeerPaths & { readonly write?: true },
): Promise<void> {
  const all = cases.map(([name, model]) => ({
    name,
    args: model.holds,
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
  const results: PeerResult[] = [];
  emit(HEADER);
  for (const { name, args, peers } of comparable) {
    await warmUp(args);
    const { report, ...usage } = await run(args);
    results.push(...compareCase(name, { ...usage, states: report.states }, peers, emit));
  }
  const summary = summariseTlc(results);
  if (summary) emit(`\n${summary}`);
  const versions = results.map(({ version }) => version);
  emit(`\nEach row is one run on ${[machine(), ...new Set(versions)].join(', ')}.`);
  if (options.write) writeBlock('comparison', lines);
}
