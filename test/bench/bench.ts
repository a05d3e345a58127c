import { availableParallelism, cpus } from 'node:os';
import { Command, Option } from 'commander';
import { UsageError } from '../../checker/language/errors.ts';
import { pluralise } from '../../checker/output/text/numbers.ts';
import { checkOut, compare, HEADER, rowOf, together } from './against.ts';
import { CASES, DOCUMENTED_CASES } from './cases.ts';
import { DEEP_BUG_NAMES, measureDeepBugs } from './deep-bugs.ts';
import { type Figures, writeFigures } from './figures.ts';
import { HISTORY_CASES } from './histories/cases.ts';
import { measureHistories } from './histories/compare.ts';
import { measure } from './measure.ts';
import { compareWithNaive, NAIVE_CASES } from './naive/compare.ts';
import { PARALLEL_CASES, PEER_CASES } from './peers/cases.ts';
import { PeerError, type PeerPaths } from './peers/checkers.ts';
import { compareWithPeers } from './peers/compare.ts';
import { compareParallelSearches } from './peers/parallel.ts';
import { coreToPin, run, warmUp } from './run.ts';
import { measureTransactions, TRANSACTIONS } from './transactions.ts';

type Cases = readonly (readonly [name: string, args: string])[];

const hasTransactions = (texts: readonly string[]): boolean =>
  texts.some((text) => TRANSACTIONS.includes(text));

const deepBugsWith = (texts: readonly string[]): readonly number[] =>
  DEEP_BUG_NAMES.flatMap((name, bug) => (texts.some((text) => name.includes(text)) ? bug : []));

/** The cases whose names contain one of some texts. */
function casesWith<Case>(
  texts: readonly string[],
  all: Readonly<Record<string, Case>>,
  mayBeEmpty = false,
) {
  const cases = Object.entries(all).filter(([name]) => texts.some((text) => name.includes(text)));
  if (cases.length === 0 && !mayBeEmpty)
    throw new UsageError(`no case has '${texts.join("' or '")}' in its name`);
  return cases;
}

/** The whole numbers from 1 that an option lists. */
function numbersIn(option: string, text: string): readonly number[] {
  const numbers = text.split(',').map(Number);
  if (numbers.every((one) => Number.isInteger(one) && one >= 1)) return numbers;
  throw new UsageError(`${option} takes whole numbers from 1, not '${text}'`);
}

function shown(name: string, figures: object): string {
  const lines = Object.entries(figures).map(([figure, value]) => {
    const words = figure.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
    const text = value.toLocaleString('en', { maximumFractionDigits: value < 1000 ? 2 : 0 });
    return `  ${words.padEnd(26)}${text.padStart(14)}`;
  });
  return [name, ...lines, ''].join('\n');
}

interface Options extends PeerPaths {
  readonly peers?: true;
  readonly parallel?: true;
  readonly naive?: true;
  readonly histories?: true;
  readonly porcupine?: string;
  readonly only?: readonly string[];
  readonly against?: string;
  readonly pairs: string;
  readonly workers?: string;
  readonly write?: true;
  readonly json?: true;
}

const values = new Command('npm run bench --')
  .description('Measures searches as whole commands, with the default number of workers.')
  .option('--only <text...>', 'only cases whose names contain one of these')
  .option('--against <commit>', 'compares time and memory with an earlier commit')
  .option('--pairs <n>', 'how often each case is measured, on each side of a comparison', '3')
  .option('--workers <1,2,4,8>', 'only the time, with each number of workers')
  .addOption(
    new Option('--naive', 'compares one worker with a naive search').conflicts([
      'against',
      'workers',
      'json',
      'peers',
    ]),
  )
  .addOption(
    new Option('--peers', 'compares with TLC, and with spin from the PATH').conflicts([
      'against',
      'workers',
      'json',
    ]),
  )
  .addOption(
    new Option(
      '--parallel',
      'compares long searches in one thread, in two, and with --tlc in TLC',
    ).conflicts(['against', 'workers', 'json', 'naive']),
  )
  .addOption(
    new Option('--histories', 'only histories, transactions and logs').conflicts([
      'against',
      'workers',
      'json',
      'naive',
      'peers',
      'parallel',
    ]),
  )
  .addOption(
    new Option(
      '--porcupine <folder>',
      'a checkout of anishathalye/porcupine, with check-history built in it',
    ).implies({ histories: true }),
  )
  .addOption(new Option('--tlc <jar>', 'the path of tla2tools.jar').implies({ peers: true }))
  .addOption(
    new Option('--examples <folder>', 'a checkout of tlaplus/Examples').implies({ peers: true }),
  )
  .addOption(
    new Option('--raft <folder>', 'a checkout of ongardie/raft.tla').implies({ peers: true }),
  )
  .addOption(
    new Option('--pingcap <folder>', 'a checkout of pingcap/tla-plus').implies({ peers: true }),
  )
  .addOption(
    new Option(
      '--write',
      'rewrites the table of benchmarks, of --peers, of --parallel, of --naive or of --porcupine in docs/explanations/performance.md',
    ).conflicts(['only', 'workers']),
  )
  .option('--json', 'prints the figures as JSON')
  .addHelpText(
    'after',
    `\nCases:\n  ${[...Object.keys(CASES), TRANSACTIONS, ...DEEP_BUG_NAMES].join('\n  ')}`,
  )
  .addHelpText('after', `\nCases of --peers:\n  ${Object.keys(PEER_CASES).join('\n  ')}`)
  .addHelpText('after', `\nCases of --parallel:\n  ${Object.keys(PARALLEL_CASES).join('\n  ')}`)
  .addHelpText('after', `\nCases of --naive:\n  ${Object.keys(NAIVE_CASES).join('\n  ')}`)
  .addHelpText('after', `\nCases of --histories:\n  ${Object.keys(HISTORY_CASES).join('\n  ')}`)
  .allowExcessArguments(false)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse()
  .opts<Options>();

const say = (text: string): void => void (values.json || console.log(text));

/** Measures cases one after the other, and prints each result at once. */
async function each<Result>(
  cases: Cases,
  measureOne: (args: string) => Promise<Result>,
  textOf: (name: string, result: Result) => string,
): Promise<readonly (readonly [name: string, result: Result])[]> {
  const results: [string, Result][] = [];
  for (const [name, args] of cases) {
    const result = await measureOne(args);
    results.push([name, result]);
    say(textOf(name, result));
  }
  if (values.json) console.log(JSON.stringify(Object.fromEntries(results), undefined, 2));
  return results;
}

async function compareAll(cases: Cases, commit: string, pairs: number): Promise<void> {
  const folder = await checkOut(commit);
  // The table of the manual needs the times of commands that have the machine to themselves.
  const core = values.write ? undefined : coreToPin();
  say(
    core === undefined
      ? 'The two versions take turns.'
      : 'The two versions share one core, so compare their CPU times, not their seconds.',
  );
  say(HEADER);
  const rows = await each(cases, (args) => compare(args, folder, pairs, core), rowOf);
  const both = rows.flatMap(([, one]) => (typeof one === 'string' ? [] : [one]));
  if (both.length > 1) say(rowOf('together', together(both)));
  if (!values.write) return;
  const figures = rows.map(([name, one]): [string, Figures] => {
    if (typeof one !== 'string') return [name, one.now];
    throw new UsageError(`${commit} cannot run '${name}'; use --write without --against`);
  });
  writeFigures(figures, pairs);
}

async function measureWorkers(cases: Cases, workers: readonly number[]): Promise<void> {
  const row = (name: string, cells: readonly string[]) =>
    [name.padEnd(40), ...cells.map((cell) => cell.padStart(12))].join('');
  const secondsOf = async (args: string) => {
    await warmUp(args);
    const seconds: string[] = [];
    for (const one of workers)
      seconds.push((await run(`${args} --workers ${one}`)).seconds.toFixed(1));
    return seconds;
  };
  say(`${availableParallelism()} cores, ${cpus()[0]?.model ?? 'unknown'}`);
  say(
    row(
      'seconds',
      workers.map((one) => pluralise(one, 'worker')),
    ),
  );
  await each(cases, secondsOf, row);
}

async function measureAll(texts: readonly string[], runs: number): Promise<void> {
  const bugs = deepBugsWith(texts);
  const histories = casesWith(texts, HISTORY_CASES, true);
  const cases = casesWith(
    texts,
    CASES,
    hasTransactions(texts) || bugs.length + histories.length > 0,
  );
  const rows = await each(cases, (args) => measure(args, runs), shown);
  if (values.write) writeFigures(rows, runs);
  if (values.write || values.json) return;
  if (histories.length > 0) await measureHistories(histories, runs, values);
  if (hasTransactions(texts)) say(shown(TRANSACTIONS, await measureTransactions()));
  if (bugs.length > 0) await measureDeepBugs(bugs);
}

try {
  const texts = values.only ?? [''];
  const benchmarks = values.write ? DOCUMENTED_CASES : texts;
  const [pairs = 1] = numbersIn('--pairs', values.pairs);
  if (values.parallel)
    await compareParallelSearches(casesWith(texts, PARALLEL_CASES), pairs, values);
  else if (values.peers) await compareWithPeers(casesWith(texts, PEER_CASES), pairs, values);
  else if (values.histories) await measureHistories(casesWith(texts, HISTORY_CASES), pairs, values);
  else if (values.naive) await compareWithNaive(casesWith(texts, NAIVE_CASES), pairs, values.write);
  else if (values.workers !== undefined)
    await measureWorkers(casesWith(texts, CASES), numbersIn('--workers', values.workers));
  else if (values.against !== undefined)
    await compareAll(casesWith(benchmarks, CASES), values.against, pairs);
  else await measureAll(benchmarks, pairs);
} catch (error) {
  if (!(error instanceof UsageError || error instanceof PeerError)) throw error;
  console.error(error.message);
  process.exitCode = error instanceof PeerError ? 1 : 2;
}
