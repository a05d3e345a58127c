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

/** @throws PeerError if the counts differ */
async function rowOf(name: string, model: NaiveCase, count: number): Promise<string> {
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
    twoDigits(medianOf(pairs.map(({ holds, naive }) => holds[figure] / naive[figure])));
  const states = pairs[0]!.naive.states.toLocaleString('en');
  return lineOf([name, states, ratioOf('cpuSeconds'), ratioOf('megabytes')]);
}

/** Prints a Markdown table, each row as soon as it is measured. */
export async function compareWithNaive(
  cases: readonly (readonly [name: string, model: NaiveCase])[],
  pairs: number,
  writes = false,
): Promise<void> {
  const lines = [headerOf(['case'], ['states', 'CPU time ÷ naive', 'memory ÷ naive'])];
  console.log(lines[0]);
  for (const [name, model] of cases) {
    lines.push(await rowOf(name, model, pairs));
    console.log(lines.at(-1));
  }
  lines.push(captionOf(pairs));
  console.log(lines.at(-1));
  if (writes) writeBlock('baseline', lines);
}
