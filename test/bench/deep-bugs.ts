import { execFile } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { promisify } from 'node:util';
import type { StrategyName } from '../../checker/language/spec/variant.ts';
import { DEEP_BUGS, TUNED } from './deep-bug-cases.ts';
import { lineOf } from './figures.ts';
import type { Attempt, Task } from './find-deep-bug.ts';
import { HERE } from './run.ts';

const CPU_SECONDS = 30;

/** The seeds with which each strategy is tried. Breadth-first search does not use one. */
const SEEDS = { guided: [1, 2, 3], random: [1, 2, 3], bfs: [1] } as const;
const COMPARED = ['guided', 'random', 'bfs'] as const satisfies readonly StrategyName[];

type Row = { readonly bug: number } & Record<keyof typeof SEEDS, readonly Attempt[]>;

/** The names by which `--only` selects the cases. */
export const DEEP_BUG_NAMES: readonly string[] = DEEP_BUGS.map(
  (_, bug) => `deep bug ${String(bug + 1).padStart(2, '0')}`,
);

async function attempt(task: Task): Promise<Attempt> {
  const program = ['checker/commands/cli/start.mjs', 'test/bench/find-deep-bug.ts'];
  const args = [...program, JSON.stringify(task)];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: HERE });
  return JSON.parse(stdout);
}

/** Returns a function that runs attempts, one per core at a time. Their limit is in CPU time, so they hardly disturb each other. */
function onAllCores(): (task: Task) => Promise<Attempt> {
  const waiting: (() => void)[] = [];
  let idle = availableParallelism();
  return async (task) => {
    if (idle > 0) idle--;
    else await new Promise<void>((start) => waiting.push(start));
    return attempt(task).finally(() => (waiting.shift() ?? (() => idle++))());
  };
}

/** Searches for some of the deep bugs with each strategy, and prints a Markdown table row by row. */
export async function measureDeepBugs(bugs: readonly number[]): Promise<void> {
  const run = onAllCores();
  const rowOf = async (bug: number): Promise<Row> => {
    const all = (strategy: keyof typeof SEEDS) =>
      Promise.all(
        SEEDS[strategy].map((seed) => run({ bug, strategy, seed, cpuSeconds: CPU_SECONDS })),
      );
    const [guided, random, bfs] = await Promise.all([all('guided'), all('random'), all('bfs')]);
    return { bug, guided, random, bfs };
  };
  console.log(`CPU seconds for each seed; "–" means not found within ${CPU_SECONDS}.\n`);
  console.log(lineOf(['', 'spec and variant', ...COMPARED, 'steps of guided', 'shortest known']));
  console.log(lineOf(['---:', ...Array.from({ length: 5 }, () => '---'), '---:']));
  const rows: Row[] = [];
  for (const pending of bugs.map(rowOf)) {
    const row = await pending;
    rows.push(row);
    console.log(lineOf(cellsOf(row)));
  }
  console.log(`\n${summaryOf(rows).join('\n')}`);
}

const lengthsOf = (attempts: readonly Attempt[]): readonly number[] =>
  attempts.flatMap(({ steps }) => steps ?? []);

function cellsOf(row: Row): readonly string[] {
  const { spec, variant, known } = DEEP_BUGS[row.bug]!;
  const times = (attempts: readonly Attempt[]) =>
    attempts.map((one) => (one.steps === undefined ? '–' : one.cpuSeconds.toFixed(0))).join(', ');
  return [
    ...[String(row.bug + 1), `\`${spec.name}\`, \`${variant}\``],
    ...COMPARED.map((strategy) => times(row[strategy])),
    ...[lengthsOf(row.guided).join(', '), String(known)],
  ];
}

function summaryOf(rows: readonly Row[]): readonly string[] {
  const found = (strategy: keyof typeof SEEDS, isTuned: boolean) => {
    const some = rows.filter(({ bug }) => bug < TUNED === isTuned);
    const hits = some.filter((row) => 2 * lengthsOf(row[strategy]).length > SEEDS[strategy].length);
    return `${hits.length} of ${some.length}`;
  };
  const ratios = rows
    .flatMap(({ bug, guided }) => lengthsOf(guided).map((steps) => steps / DEEP_BUGS[bug]!.known))
    .sort((one, other) => one - other);
  const median = ratios[ratios.length >> 1];
  return [
    ...COMPARED.map(
      (one) =>
        `${one} finds ${found(one, true)} tuning cases and ${found(one, false)} others with most seeds.`,
    ),
    ...(median
      ? [`The median trace of guided is ${median.toFixed(2)} times the shortest known.`]
      : []),
  ];
}
