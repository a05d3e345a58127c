import { List } from 'immutable';
import { ModelError, UsageError } from '../../language/errors.ts';
import type { ProtocolInstance } from '../../language/model/instance.ts';
import { type Configuration, configure, withoutRanges } from '../../language/spec/configuration.ts';
import { type Explanation, Replay } from './explain.ts';
import { Judged } from './judged.ts';
import type { LogMapping } from './mapping.ts';

/** A log that was compared with a spec. */
export interface Compared {
  readonly configuration: Configuration;
  readonly protocol: ProtocolInstance;
  readonly explanation: Explanation;
  readonly judged: Judged;
  readonly source: Source;
}

/** Where the lines of a log are from. */
export interface Source {
  /** The place of a line, by its number. */
  placeOf(line: number): string;
  /** What the report must say of lines that were not read; known when all lines are. */
  readonly notes: readonly string[];
}

const UNNAMED: Source = { placeOf: (line) => `line ${line}`, notes: [] };

/**
 * Compares a log with the model of its mapping, and judges the properties of the spec in every state of the run.
 * @param log the lines; those that are undefined are only counted in places
 */
export function compareLog(
  mapping: LogMapping,
  log: Iterable<unknown>,
  source: Source = UNNAMED,
): Compared {
  const placeOf = (line: number) => source.placeOf(line);
  const configuration = configure(withoutRanges(mapping.spec), { set: mapping.set });
  // `logOf` only takes protocols.
  const protocol = configuration.model as ProtocolInstance;
  const judged = new Judged(configuration, protocol);
  const mayRepeat = configuration.environment.budget.duplication > 0;
  const replay = new Replay(protocol, mapping, mayRepeat, (step) => judged.follow(step), placeOf);
  for (const [number, line] of inOrder(log, mapping.order, placeOf)) replay.add(number, line);
  const explanation = replay.end();
  const { lines, skipped } = explanation;
  if (lines === skipped)
    throw new UsageError(
      lines === 0
        ? ['The log is empty.', ...source.notes].join(' ')
        : `Nothing was compared, because the mapping's \`line\` function returned undefined for every line (${lines} in total).`,
    );
  return { configuration, protocol, explanation, judged, source };
}

type Numbered = readonly [number: number, line: unknown];

function* numbered(log: Iterable<unknown>): Generator<Numbered> {
  let number = 0;
  for (const line of log) {
    number++;
    if (line !== undefined) yield [number, line];
  }
}

/** The lines with their numbers, sorted if the mapping has an order. */
function inOrder(
  log: Iterable<unknown>,
  order: LogMapping['order'],
  placeOf: (line: number) => string,
): Iterable<Numbered> {
  if (order === undefined) return numbered(log);
  return List(numbered(log)).sortBy(([number, line]) => {
    const rank = order(line);
    if (typeof rank === 'number' && !Number.isNaN(rank)) return rank;
    throw new ModelError(`${placeOf(number)}: order returned ${rank}; it must return a number.`);
  });
}
