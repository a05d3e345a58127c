import { UsageError } from '../../../checker/language/errors.ts';
import { headerOf, lineOf, machine, USAGE_COLUMNS, usageCells, writeBlock } from '../figures.ts';
import { run, type Usage, warmUp } from '../run.ts';
import type { PeerCase } from './cases.ts';
import { type Peer, PeerError, type PeerPaths, peersOf } from './checkers.ts';

const HEADER = headerOf(
  ['case', 'checker'],
  ['states', ...USAGE_COLUMNS, 'wall ratio', 'CPU ratio'],
);

type Search = Usage & { readonly states: number };

/**
 * Runs the peers of a case, and emits a row for Holds and for each of them as soon as it is measured.
 * @returns the versions of the peers that ran
 * @throws PeerError if one fails, or counts other states than Holds
 */
export function compareCase(
  name: string,
  holds: Search,
  peers: readonly Peer[],
  emit: (row: string) => void,
): readonly string[] {
  const cellsOf = (search: Search) => [
    search.states.toLocaleString('en'),
    ...usageCells(search),
    (search.seconds / holds.seconds).toFixed(2),
    (search.cpuSeconds / holds.cpuSeconds).toFixed(2),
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
      return search.version;
    });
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
  const versions: string[] = [];
  emit(HEADER);
  for (const { name, args, peers } of comparable) {
    await warmUp(args);
    const { report, ...usage } = await run(args);
    versions.push(...compareCase(name, { ...usage, states: report.states }, peers, emit));
  }
  emit(`\nEach row is one run on ${[machine(), ...new Set(versions)].join(', ')}.`);
  if (options.write) writeBlock('comparison', lines);
}
