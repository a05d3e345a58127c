/**
 * `check --all` compares the files that it would write with the committed ones. A file that differs only in wording or format is accepted,
 * so that upgrading Holds does not fail a project's CI.
 */

import { withoutNumbers } from '../../async/tasks/moments.ts';
import { ignoringErrors, UsageError } from '../../language/errors.ts';
import { configure } from '../../language/spec/configuration.ts';
import { settingsToRepeat } from '../../language/spec/effective-settings.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { traceFromJson } from '../../output/render/trace-json.ts';
import { type ComparedFile, isDrawing } from '../../output/report/regression.ts';
import { runInMacrotask } from '../../search/limits/macrotask.ts';
import { replaySchedule } from '../../search/replay-schedule.ts';
import { replayTrace } from '../../search/trace/replay.ts';
import { isSameSchedule } from '../../search/trace/same-schedule.ts';
import { DATED_FORMAT, startDateOf } from '../../search/trace/start-date.ts';
import type { Trace } from '../../search/trace/trace.ts';
import type { Files } from '../io/files.ts';
import { defaultPath, firstLineOf, type TextFile } from './counterexample-files.ts';

/**
 * Whether a committed file is equivalent to the new one, although its text differs. `partly` means that only the verdicts and visible steps
 * of async code could be compared.
 */
export type IsEquivalent = (path: string, text: string) => Equivalence | Promise<Equivalence>;

type Equivalence = boolean | 'partly';

/** Compares files with those on disk, and writes those that differ if they are to be updated. Drawings are optional. */
export async function compareFiles(
  expected: readonly TextFile[],
  update: boolean,
  files: Files,
  isEquivalent: IsEquivalent,
): Promise<readonly ComparedFile[]> {
  const compare = async (path: string, text: string): Promise<Omit<ComparedFile, 'path'>> => {
    const committed = update ? ignoringErrors(() => files.read(path)) : files.read(path);
    if (committed === text) return { state: 'identical' };
    if (update) {
      files.write(path, text);
      return { state: 'written' };
    }
    if (committed === undefined) return { state: 'missing' };
    const isSame = await isEquivalent(path, committed);
    if (isSame === 'partly') return { state: 'equivalent', isPartial: true };
    return { state: isSame ? 'equivalent' : 'different' };
  };
  const results: ComparedFile[] = [];
  for (const { path, text } of expected) {
    try {
      if (!update && isDrawing(path) && files.read(path) === undefined) {
        results.push({ path, state: 'omitted' });
        continue;
      }
      const generated = await text();
      // A trace is replayed, which may run async code.
      results.push({ path, ...(await runInMacrotask(() => compare(path, generated))) });
    } catch (error) {
      results.push({ path, state: 'failed', failure: firstLineOf(error) });
    }
  }
  return results;
}

/**
 * The files of a counterexample are equivalent if the committed trace has the same property and settings, and the model confirms it.
 * Diagrams are compared only through their trace.
 */
export function traceEquivalence(
  trace: Trace,
  spec: Spec,
  files: Files,
  signal: AbortSignal,
): IsEquivalent {
  let isConfirmed: ReturnType<IsEquivalent> | undefined;
  return (path, text) => {
    if (!path.endsWith('.json') && !DIAGRAM.test(text)) return false;
    isConfirmed ??= isConfirmedTrace(readSiblingJson(path, files), trace, spec, signal);
    return isConfirmed;
  };
}

/**
 * The trace whose files are compared or written. A date differs in every run, and so may the waits and the timestamps that follow from it. The
 * committed trace therefore stays if the code confirms it, and its tasks take the same steps with the same settings as in the new one.
 */
export async function traceToCommit(trace: Trace, spec: Spec, files: Files, signal: AbortSignal) {
  if (startDateOf(trace.schedule ?? []) === undefined) return trace;
  const text = ignoringErrors(() => files.read(`${defaultPath(trace)}.json`)) ?? '';
  const saved = ignoringErrors(() => traceFromJson(text));
  const isSame = saved?.format === DATED_FORMAT && withoutDates(saved) === withoutDates(trace);
  return isSame && (await isConfirmedTrace(text, trace, spec, signal)) ? saved : trace;
}

function withoutDates({ module, parameters, instead, steps }: Trace): string {
  const ofTasks = steps.flatMap(({ transition, source }) =>
    transition.kind === 'action' && transition.member !== undefined
      ? [transition.member, withoutNumbers(transition.words ?? ''), source?.file, source?.line]
      : [],
  );
  return JSON.stringify([module, parameters, instead, ofTasks]);
}

/** A whole file in DOT or SVG. */
const DIAGRAM = /^(?:digraph .*\}|<.*<\/svg>)\s*$/s;

const readSiblingJson = (path: string, files: Files): string =>
  files.read(path.replace(/\.\w+$/, '.json')) ?? '';

async function isConfirmedTrace(text: string, trace: Trace, spec: Spec, signal: AbortSignal) {
  const { variant, property, parameters, schedule } = trace;
  try {
    const saved = traceFromJson(text);
    const isSame =
      saved.spec === spec.name &&
      saved.variant === variant &&
      saved.property.name === property.name &&
      Object.entries(saved.parameters).every(([name, value]) => parameters[name] === value);
    if (!isSame) return false;
    // The search has just confirmed this schedule. Values such as timestamps may differ.
    if (schedule !== undefined && isSameSchedule(saved.schedule, schedule)) return true;
    const configuration = configure(spec, {
      variant: variant ?? undefined,
      set: settingsToRepeat(trace),
    });
    const replayed =
      schedule === undefined
        ? replayTrace(saved, configuration)
        : await replaySchedule(saved, configuration, signal);
    return replayed.verdict === 'confirmed' && (replayed.isPartial ? 'partly' : true);
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}

/** Removes obsolete files, and returns those that could not be removed. */
export const removeFiles = (paths: readonly string[], files: Files): readonly ComparedFile[] =>
  paths.flatMap((path) => {
    try {
      files.remove(path);
      return [];
    } catch (error) {
      return { path, state: 'failed', isObsolete: true, failure: firstLineOf(error) };
    }
  });
