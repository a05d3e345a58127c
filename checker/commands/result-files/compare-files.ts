import { UsageError } from '../../language/errors.ts';
import { configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { traceFromJson } from '../../output/render/trace-json.ts';
import type { ComparedFile } from '../../output/report/regression.ts';
import { runInMacrotask } from '../../search/engine/limits/macrotask.ts';
import { isSameSchedule } from '../../search/replay-schedule.ts';
import { replayTrace } from '../../search/trace/replay.ts';
import type { Trace } from '../../search/trace/trace.ts';
import type { Files } from '../outside/files.ts';
import { firstLineOf, type TextFile } from './counterexample-files.ts';

/**
 * Whether the text of a file, which differs from the new one, means the same. Another version of Holds may have written it.
 * `partly` means that only the verdicts and visible steps of async code could be compared.
 */
export type HasMeaning = (path: string, text: string) => boolean | 'partly';

/** Compares files with those on disk, and writes those that differ if they are to be updated. */
export async function compared(
  all: readonly TextFile[],
  update: boolean,
  files: Files,
  hasMeaning: HasMeaning,
): Promise<readonly ComparedFile[]> {
  const results: ComparedFile[] = [];
  for (const { path, text } of all) {
    try {
      const made = await text();
      // A trace is replayed, which may run async code.
      const state = await runInMacrotask(() => stateAfter(path, made, update, files, hasMeaning));
      results.push({ path, ...state });
    } catch (error) {
      results.push({ path, state: 'failed', failure: firstLineOf(error) });
    }
  }
  return results;
}

function stateAfter(
  path: string,
  text: string,
  update: boolean,
  files: Files,
  hasMeaning: HasMeaning,
): Omit<ComparedFile, 'path'> {
  const committed = files.read(path);
  if (committed === text) return { state: 'identical' };
  if (!update && committed === undefined) return { state: 'missing' };
  if (update) {
    files.write(path, text);
    return { state: 'written' };
  }
  const isSame = hasMeaning(path, committed ?? '');
  if (isSame === 'partly') return { state: 'equivalent', isPartial: true };
  return { state: isSame ? 'equivalent' : 'different' };
}

/**
 * The meaning of the files of a counterexample: the trace on file is one of the same property with the same settings, and the model confirms
 * it. Its pictures are only compared by their trace.
 */
export function meaningOfTrace(trace: Trace, spec: Spec, files: Files): HasMeaning {
  let isConfirmed: ReturnType<HasMeaning> | undefined;
  return (path, text) => {
    if (!path.endsWith('.json') && !PICTURE.test(text)) return false;
    isConfirmed ??= isConfirmedTrace(jsonBeside(path, files), trace, spec);
    return isConfirmed;
  };
}

/** A whole file in DOT or SVG. */
const PICTURE = /^(?:digraph .*\}|<.*<\/svg>)\s*$/s;

const jsonBeside = (path: string, files: Files): string =>
  files.read(path.replace(/\.\w+$/, '.json')) ?? '';

function isConfirmedTrace(text: string, trace: Trace, spec: Spec) {
  const { variant, property, parameters, schedule } = trace;
  try {
    const written = traceFromJson(text);
    const isSame =
      written.spec === spec.name &&
      written.variant === variant &&
      written.property.name === property.name &&
      Object.entries(written.parameters).every(([name, value]) => parameters[name] === value);
    // The search has just confirmed this schedule. Values such as timestamps may differ.
    if (schedule !== undefined) return isSame && isSameSchedule(written.schedule, schedule);
    const configuration = configure(spec, { variant: variant ?? undefined, set: parameters });
    const replayed = isSame ? replayTrace(written, configuration) : undefined;
    return replayed?.verdict === 'confirmed' && (replayed.isPartial ? 'partly' : true);
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}
