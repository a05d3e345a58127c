/** Replays a spec's saved violations before its search, so that a user learns at once whether an edit has fixed them. */

import { ignoringErrors } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { traceFromJson } from '../../output/render/trace-json.ts';
import { mismatchSummary } from '../../output/report/replay-report.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { hasSettingsOf } from '../../search/violation-replay.ts';
import type { Files } from '../io/files.ts';
import type { Io } from '../io/io.ts';
import type { ReplayResponse } from '../processes/messages.ts';
import { SearchProcess } from '../processes/search-processes.ts';
import { moduleOf, violationPaths } from '../result-files/counterexample-files.ts';
import { subjectsOf } from './load-specs.ts';
import type { CheckRequest } from './request.ts';

/** The time for all replays of a spec, including the start of their process. */
const MAX_SECONDS = 3;

/**
 * Says on standard error whether each saved violation still fails. The replays run in a process of their own, so that neither a function
 * that never returns nor one with hidden state can affect the search.
 */
export async function replaySavedViolations(
  spec: Spec,
  scopes: readonly Configuration[],
  request: CheckRequest,
  { script, files, err }: Io,
): Promise<void> {
  const { variant, scope, set, from, limits } = request;
  const isPlain = !(variant ?? scope ?? from) && Object.keys({ ...set, ...limits }).length === 0;
  const saved = isPlain && !spec.model.isLive ? savedViolations(spec, scopes, files) : [];
  if (saved.length === 0 || script === undefined) return;
  const child = new SearchProcess(script, subjectsOf(request), () => {});
  const timer = setTimeout(() => child.end(), 1000 * MAX_SECONDS);
  for (const { path, trace } of saved) {
    const text = await child.run({ trace }, {}).catch(() => undefined);
    const outcome =
      text === undefined
        ? `Its replay did not finish within ${MAX_SECONDS} seconds.`
        : describeOutcome(JSON.parse(text), trace, scopes);
    if (outcome !== undefined)
      err.write(`${escapeInvisible(path)}:\n  ${escapeInvisible(outcome)}\n`);
    if (text === undefined || !child.isRunning) break;
  }
  clearTimeout(timer);
  child.end();
}

/** The usable traces of violations of the original model, for the properties that are checked. */
function savedViolations(spec: Spec, scopes: readonly Configuration[], files: Files) {
  const names = scopes.flatMap(({ properties }) => properties.map(({ name }) => name));
  return violationPaths(spec, names).flatMap((path) => {
    const trace = ignoringErrors(() => traceFromJson(files.read(path) ?? ''));
    if (trace?.spec !== spec.name || trace.module !== moduleOf(spec)) return [];
    const { variant, schedule, property } = trace;
    return variant === null && !schedule && property.shows === 'violation' ? { path, trace } : [];
  });
}

/** Undefined if the trace cannot be replayed, for instance because the spec has lost one of its settings. */
function describeOutcome(
  response: ReplayResponse,
  trace: Trace,
  scopes: readonly Configuration[],
): string | undefined {
  if ('failure' in response)
    return response.failure === 'Error'
      ? `Its replay failed: ${response.message.split('\n', 1)[0]}`
      : undefined;
  if (response.verdict === 'differs') return mismatchSummary(response);
  const isSearched = scopes.some((scope) => hasSettingsOf(trace, scope));
  return `This saved violation still fails${isSearched ? '' : ', with settings that this check does not search'}.`;
}
