import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, totalmem } from 'node:os';
import { join } from 'node:path';
import { pluralise } from '../../checker/output/text/numbers.ts';
import { HERE, type Usage } from './run.ts';

const PAGE = join(HERE, 'docs/explanations/performance.md');

/** One row of the table of benchmarks. */
export interface Figures extends Usage {
  readonly states: number;
  readonly transitions: number;
}

export const lineOf = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

/** The first two lines of a Markdown table, whose columns of numbers are aligned to the right. */
export const headerOf = (labels: readonly string[], numbers: readonly string[]): string =>
  [
    lineOf([...labels, ...numbers]),
    lineOf([...labels.map(() => '---'), ...numbers.map(() => '---:')]),
  ].join('\n');

/** Further digits of a measurement would be noise. */
export const twoDigits = (value: number): string =>
  value.toLocaleString('en', { minimumSignificantDigits: 2, maximumSignificantDigits: 2 });

/** The sentence below a table. @param versions those of the other programs that were measured */
export const captionOf = (runs: number, versions: Iterable<string> = []): string =>
  `\nEach figure is ${runs === 1 ? 'from one run' : `the median of ${runs} runs`} on ${[machine(), ...versions].join(', ')}.`;

function machine(): string {
  const cores = pluralise(availableParallelism(), 'core');
  const cpu = cpus()[0]?.model.trim() ?? 'an unknown processor';
  return `${cores} of ${cpu} with ${Math.round(totalmem() / 2 ** 30)} GB, Node ${process.versions.node}`;
}

/** Replaces one of the generated parts of `docs/explanations/performance.md`. */
export function writeBlock(
  name: 'figures' | 'comparison' | 'parallel searches' | 'baseline' | 'histories',
  lines: readonly string[],
): void {
  const [begin, end] = [`<!-- begin of the ${name} -->`, `<!-- end of the ${name} -->`];
  const [before, rest] = readFileSync(PAGE, 'utf8').split(begin);
  const [, after] = rest?.split(end) ?? [];
  if (after === undefined) throw new Error(`${PAGE} has no ${begin} … ${end}`);
  writeFileSync(PAGE, `${before}${begin}\n\n${lines.join('\n')}\n\n${end}${after}`);
}

/**
 * Replaces the table of benchmarks.
 * @param runs how often each case was measured
 */
export function writeFigures(
  rows: readonly (readonly [name: string, figures: Figures])[],
  runs: number,
): void {
  writeBlock('figures', [
    headerOf(['case'], ['states', 'transitions', 'CPU seconds', 'memory (MB)']),
    ...rows.map(([name, row]) =>
      lineOf([
        name,
        row.states.toLocaleString('en'),
        row.transitions.toLocaleString('en'),
        twoDigits(row.cpuSeconds),
        twoDigits(row.megabytes),
      ]),
    ),
    captionOf(runs),
  ]);
}
