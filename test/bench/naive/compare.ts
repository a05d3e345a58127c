/** Compares Holds with a naive search over the same functions, on models that memoisation hardly helps. */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { medianOf } from '../against.ts';
import { MODELS } from '../cases.ts';
import { captionOf, type Figures, headerOf, lineOf, twoDigits, writeBlock } from '../figures.ts';
import { PeerError } from '../peers/checkers.ts';
import { HERE, run, warmUp } from '../run.ts';

type NaiveCase = readonly [file: string, ...settings: string[]];
type Search = Omit<Figures, 'seconds'>;

export const NAIVE_CASES: Readonly<Record<string, NaiveCase>> = {
  'transfers, objects keyed by id': ['optimistic.ts', 'style=0'],
  'transfers, indexed arrays': ['optimistic.ts', 'style=1'],
  'transfers, arrays with find and map': ['optimistic.ts', 'style=2'],
  'transfers, Maps with find and map': ['optimistic.ts', 'style=3'],
  'transfers, Lists with find and map': ['optimistic.ts', 'style=4'],
  'transfers, Records': ['optimistic.ts', 'style=5'],
  'Percolator, objects and arrays': ['percolator.ts', 'keyCount=2'],
};

const REPLACE_HOLDS: Plugin = {
  name: 'naive search',
  setup: ({ onResolve }) =>
    onResolve({ filter: /checker\/index\.ts$/ }, () => ({
      path: join(HERE, 'test/bench/naive/search.ts'),
    })),
};

/** Runs the naive search in a process of its own. Bundling it does not count. */
export async function searchNaively([file, ...settings]: NaiveCase): Promise<Search> {
  const { outputFiles } = await build({
    entryPoints: [join(HERE, MODELS, file)],
    bundle: true,
    write: false,
    plugins: [REPLACE_HOLDS],
  });
  const input = outputFiles[0]!.text;
  return JSON.parse(
    execFileSync(process.execPath, ['-', ...settings], { input, encoding: 'utf8' }),
  );
}

/** The figures of Holds, divided by those of the naive search. */
interface Ratios {
  readonly states: number;
  readonly time: number;
  readonly memory: number;
}

/** @throws PeerError if the counts differ */
async function measureRatios(name: string, model: NaiveCase, count: number): Promise<Ratios> {
  const [file, ...settings] = model;
  const args = `${MODELS}/${file} --set ${settings.join()} --workers 1`;
  await warmUp(args);
  const pairs: { holds: Search; naive: Search }[] = [];
  while (pairs.length < count) {
    const naive = await searchNaively(model);
    const { report, ...usage } = await run(args);
    if (report.states !== naive.states || report.transitions !== naive.transitions)
      throw new PeerError(
        `The counts of '${name}' differ: ${report.states} states and ${report.transitions} transitions in Holds, but ${naive.states} and ${naive.transitions} in the naive search.`,
      );
    pairs.push({ holds: { ...report, ...usage }, naive });
  }
  const ratioOf = (figure: keyof Search) =>
    medianOf(pairs.map(({ holds, naive }) => holds[figure] / naive[figure]));
  const { states } = pairs[0]!.naive;
  return { states, time: ratioOf('cpuSeconds'), memory: ratioOf('megabytes') };
}

const rangeOf = (ratios: readonly number[]): string =>
  `${twoDigits(Math.min(...ratios))} to ${twoDigits(Math.max(...ratios))}`;

/** Prints a Markdown table, each row as soon as it is measured. The manual gets only the ranges. */
export async function compareWithNaive(
  cases: readonly (readonly [name: string, model: NaiveCase])[],
  pairs: number,
  writes = false,
): Promise<void> {
  console.log(headerOf(['case'], ['states', 'CPU time ÷ naive', 'memory ÷ naive']));
  const all: Ratios[] = [];
  for (const [name, model] of cases) {
    const ratios = await measureRatios(name, model, pairs);
    const { states, time, memory } = ratios;
    console.log(lineOf([name, states.toLocaleString('en'), twoDigits(time), twoDigits(memory)]));
    all.push(ratios);
  }
  console.log(captionOf(pairs));
  if (!writes) return;
  const times = rangeOf(all.map(({ time }) => time));
  const memories = rangeOf(all.map(({ memory }) => memory));
  writeBlock('baseline', [
    `In ${all.length} cases, **Holds takes ${times} times the CPU time** of the naive search, and ${memories} times its memory.`,
    captionOf(pairs),
  ]);
}
