import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { join } from 'node:path';
import type { Measured } from './measure.ts';
import { HERE } from './run.ts';

const PAGE = join(HERE, 'docs/performance.md');
const [BEGIN, END] = ['<!-- begin of the figures -->', '<!-- end of the figures -->'];

const HEADER = [
  'case',
  'states',
  'transitions',
  'wall seconds',
  'CPU seconds',
  'speed-up over the reference engine',
];

type Rows = readonly (readonly [name: string, measured: Measured])[];

/** Replaces the table of `docs/performance.md`. */
export function writeFigures(rows: Rows): void {
  const page = readFileSync(PAGE, 'utf8');
  const [before, rest] = page.split(BEGIN);
  const [, after] = rest?.split(END) ?? [];
  if (after === undefined) throw new Error(`${PAGE} has no ${BEGIN} … ${END}`);
  writeFileSync(PAGE, [before, BEGIN, '\n\n', table(rows), '\n', END, after].join(''));
}

function table(rows: Rows): string {
  const cpu = cpus()[0]?.model.trim() ?? 'unknown processor';
  const machine = `${availableParallelism()} cores of ${cpu}, Node ${process.versions.node}`;
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |\n`;
  return [
    `\`npm run bench -- --write\` produced this table on ${machine}:\n\n`,
    line(HEADER),
    line(['---', ...HEADER.slice(1).map(() => '---:')]),
    ...rows.map((row) => line(cellsOf(row))),
  ].join('');
}

const cellsOf = ([name, row]: Rows[number]): readonly string[] => [
  name,
  row.states.toLocaleString('en'),
  row.transitions.toLocaleString('en'),
  row.seconds.toFixed(1),
  row.cpuSeconds.toFixed(1),
  row.timesReference?.toLocaleString('en', { maximumSignificantDigits: 2 }) ?? 'n/a',
];
