/** Measures `holds history` and `holds log`, and compares the first with Porcupine. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toJsonLines } from '../../support/simulated-histories.ts';
import { medians } from '../against.ts';
import { captionOf, headerOf, lineOf, twoDigits, writeBlock } from '../figures.ts';
import { PeerError } from '../peers/checkers.ts';
import { HERE, measureCommand, type Usage } from '../run.ts';
import { type HistoryCase, START_UP, type Subject } from './cases.ts';
import { type Checked, programIn, publishedFiles, runPorcupine } from './porcupine.ts';

interface Options {
  /** A checkout of anishathalye/porcupine. */
  readonly porcupine?: string;
  readonly write?: true;
}

const importOf = (path: string): string => JSON.stringify(join(HERE, path));

function moduleFor(subject: Subject): string {
  if (subject === 'transactions') return "export const isolation = 'strictly serializable';";
  if (subject === 'log')
    return `export { counterLog } from ${importOf('test/bench/histories/counter-log.ts')};`;
  return `import { OBJECTS } from ${importOf('test/bench/histories/objects.ts')}; export const object = OBJECTS.${subject};`;
}

/** Runs the command for a subject in `folder`, where it also saves its diagrams. */
async function runHolds(subject: Subject, args: readonly string[], folder: string) {
  const command = subject === 'log' ? 'log' : 'history';
  const holds = [process.execPath, join(HERE, 'checker/commands/cli/holds.mjs'), command];
  const { code, out, err, ...usage } = await measureCommand(
    [...holds, `${subject}.ts`, ...args],
    folder,
  );
  if (code !== 0 && (code !== 1 || subject === 'log'))
    throw new PeerError(`holds ${command} ended with ${code}:\n${out}${err}`);
  return { ...usage, out, verdicts: out.match(/(?<=^ {2})(HOLDS|VIOLATED)/gm) ?? [] };
}

/** The input files of a case; none if they are Porcupine's, and there is no checkout. */
async function filesOf(one: HistoryCase, folder: string, { porcupine }: Options) {
  writeFileSync(join(folder, `${one.subject}.ts`), moduleFor(one.subject));
  if ('published' in one) return porcupine ? publishedFiles(porcupine, one.published) : [];
  const text =
    'entries' in one
      ? toJsonLines(one.entries()).join('\n')
      : (await runHolds('log', ['--write', `${one.logLines}`], folder)).out;
  writeFileSync(join(folder, 'input.jsonl'), text);
  return [join(folder, 'input.jsonl')];
}

/** Fills the cache of a module, with a file that is rejected at once. */
async function warmUp(subject: Subject, folder: string): Promise<void> {
  for (let round = 0; round < 2; round++)
    await runHolds(subject, ['missing'], folder).catch(() => {});
}

const cellOf = ({ cpuSeconds, megabytes }: Usage): string =>
  `${twoDigits(cpuSeconds)} s, ${twoDigits(megabytes)} MB`;

/**
 * A row of the table.
 * @param startUp the CPU seconds that Holds takes for a tiny history
 * @throws PeerError if the verdicts differ
 */
export function rowOf(name: string, holds: Checked, startUp: number, peer?: Checked): string {
  if (peer === undefined) return lineOf([name, cellOf(holds), '', '']);
  if (peer.verdicts.some((verdict, index) => verdict !== holds.verdicts[index]))
    throw new PeerError(
      `The verdicts of '${name}' differ: ${holds.verdicts} in Holds, but ${peer.verdicts} in Porcupine.`,
    );
  const ratio = twoDigits((holds.cpuSeconds - startUp) / peer.cpuSeconds);
  return peer.verdicts.length < holds.verdicts.length
    ? lineOf([name, cellOf(holds), `no answer in ${cellOf(peer)}`, `below ${ratio}`])
    : lineOf([name, cellOf(holds), cellOf(peer), ratio]);
}

async function medianOfRuns(
  count: number,
  run: () => Checked | Promise<Checked>,
): Promise<Checked> {
  const first = await run();
  const runs = [first];
  while (runs.length < count) runs.push(await run());
  return { ...medians(runs), verdicts: first.verdicts };
}

/** Prints a Markdown table, each row as soon as it is measured. */
export async function measureHistories(
  cases: readonly (readonly [name: string, one: HistoryCase])[],
  runs: number,
  options: Options,
): Promise<void> {
  const program = options.porcupine === undefined ? undefined : programIn(options.porcupine);
  const folder = mkdtempSync(join(tmpdir(), 'holds-histories-'));
  const lines: string[] = [];
  const emit = (line: string) => console.log(lines[lines.push(line) - 1]);
  const warm = new Set<Subject>();
  const measure = async ({ subject }: HistoryCase, files: readonly string[], count = runs) => {
    if (warm.size < warm.add(subject).size) await warmUp(subject, folder);
    return medianOfRuns(count, () => runHolds(subject, files, folder));
  };
  try {
    emit(headerOf(['case'], ['Holds', 'Porcupine', 'Holds after start-up ÷ Porcupine']));
    const startUp = await measure(START_UP, await filesOf(START_UP, folder, options), 3);
    emit(rowOf('start-up', startUp, 0));
    for (const [name, one] of cases) {
      const files = await filesOf(one, folder, options);
      if (files.length === 0) continue;
      const hasPeer = program !== undefined && !['transactions', 'log'].includes(one.subject);
      const peer = hasPeer
        ? await medianOfRuns(runs, () => runPorcupine(program, one.subject, files, folder))
        : undefined;
      emit(rowOf(name, await measure(one, files), startUp.cpuSeconds, peer));
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  emit(captionOf(runs));
  if (program === undefined)
    console.log('Porcupine and its histories were skipped: pass --porcupine.');
  else if (options.write) writeBlock('histories', lines);
}
