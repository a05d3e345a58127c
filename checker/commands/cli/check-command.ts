/** `holds check NAME`: searches the scopes of a spec, uses any remaining `--for` budget, and writes the reports and counterexamples. */

import { UsageError } from '../../language/errors.ts';
import { requireFeature } from '../../language/model/capabilities.ts';
import { configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { escapeInvisibleInLines, formatJsonFile } from '../../language/values/escape.ts';
import { reportPage } from '../../output/explorer/report-page.ts';
import { suiteOfError } from '../../output/render/formats/suite.ts';
import {
  type CheckError,
  errorReport,
  errorText,
  jsonError,
} from '../../output/report/check-error.ts';
import { createColours } from '../../output/report/colours.ts';
import { duration } from '../../output/report/numbers.ts';
import { expectationOf } from '../../output/report/outcome.ts';
import { findStartingPoint, withTraceName } from '../../search/continuation/starting-point.ts';
import { startStopwatch } from '../../search/engine/limits/stopwatch.ts';
import type { CheckResult } from '../../search/engine/result.ts';
import { combineScopeResults, rejectOptionsForAnyNetwork } from '../../search/scope-results.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { withEarlyStop } from '../../search/widening/early-stop.ts';
import { nextSeed } from '../../search/widening/guided-plan.ts';
import { readSavedSearches, SavedSearches } from '../../search/widening/saved-searches.ts';
import { type ScopeProgress, widen } from '../../search/widening/widen.ts';
import type { Io } from '../outside/io.ts';
import { EXIT, type ExitCode, exitCodeWith, faultOf } from './exit-code.ts';
import {
  beyondText,
  type Finished,
  finished,
  reportOf,
  saveTraces,
  suitesOf,
  supersedingOf,
} from './finished-check.ts';
import { type Loaded, specsFor } from './load-specs.ts';
import { type Format, GRAPH_FORMATS } from './option-values.ts';
import { writeOutputs } from './outputs.ts';
import { ProgressLine } from './progress.ts';
import { traceIn } from './replay-command.ts';
import type { CheckRequest } from './request.ts';
import {
  configuredScopes,
  limitsOf,
  searchScopes,
  stoppable,
  type Tools,
} from './search-scopes.ts';

/** Checks a spec, a variant, or all specs of a file. */
export async function runCheck(
  request: CheckRequest,
  loaded: Loaded,
  tools: Tools,
): Promise<ExitCode> {
  const { io } = tools;
  const seconds = startStopwatch();
  const done: Finished[] = [];
  const faults: CheckError[] = [];
  const fail = (fault: CheckError) => {
    faults.push(fault);
    io.err.write(errorText(fault, io.err.isTerminal));
    if (request.format === 'json') io.out.write(textOfFault(fault, 'json'));
  };
  const { specs: named, faults: notLoaded } = specsFor(loaded, request.spec);
  const saved = savedTraceOf(request, io);
  // Of several specs in a file, a trace selects its own.
  const own = named.filter(({ name }) => name === saved?.trace.spec);
  const specs = saved === undefined ? named : [...own, ...named].slice(0, 1);
  const alone = request.disk === undefined ? request.time && '--for' : '--disk';
  if (alone && specs.length > 1)
    throw new UsageError(
      `${alone} works with a single spec, but ${request.spec} exports ${specs.length}.`,
    );
  notLoaded.forEach(fail);
  for (const spec of specs) {
    try {
      done.push(await checkAndReport(spec, request, saved, tools, seconds));
    } catch (error) {
      fail(faultOf(error, spec, request.variant));
    }
    if (done.at(-1)?.code === EXIT.interrupted) break;
  }
  if (done.length + faults.length === 0)
    throw new UsageError(`${request.spec} does not export a spec.`);
  // A violation that --for has found is the verdict, so it comes first.
  const all = done.flatMap(
    (one) => supersedingOf(one) ?? [one.beyond?.violation ?? [], one].flat(),
  );
  const report = (format: Format, isDetailed = request.details) =>
    [
      ...faults.map((fault) => textOfFault(fault, format)),
      ...done.map((one) => reportOf(one, format, createColours(false), isDetailed)),
    ].join('');
  await writeOutputs(
    request,
    {
      report,
      page: () => reportPage(all, faults, report('text', true), io.bundle, io.files.read),
      traces: all.flatMap((one) => one.traces),
      suites: () => [...faults.map(suiteOfError), ...done.flatMap((one) => suitesOf(one, io))],
      results: done.map(({ answer }) => answer.result),
      configurations: done.flatMap((one) => one.configurations),
    },
    io,
  );
  return exitCodeWith(faults, done.find(({ code }) => code !== EXIT.ok)?.code ?? EXIT.ok);
}

/** The trace that `--from` continues. */
interface Saved {
  readonly file: string;
  readonly trace: Trace;
}

const savedTraceOf = ({ from: file }: CheckRequest, { files }: Io): Saved | undefined =>
  file === undefined ? undefined : { file, trace: withTraceName(file, () => traceIn(file, files)) };

const textOfFault = (fault: CheckError, format: Format): string =>
  format === 'json' ? formatJsonFile(jsonError(fault)) : errorReport(fault, createColours(false));

/**
 * Checks a spec or variant in its scopes and, with `--for`, spends the rest of the time budget.
 * @param seconds returns the time since the command began
 */
async function checkAndReport(
  spec: Spec,
  request: CheckRequest,
  saved: Saved | undefined,
  tools: Tools,
  seconds: () => number,
): Promise<Finished> {
  const { io } = tools;
  const { time, keep, format, details } = request;
  refuseStateOptions(spec, request);
  // A file with other content is rejected before the search.
  if (keep !== undefined) readSavedSearches(keep, io.files);
  const start = saved && (await findStartingPoint(spec, saved.trace, request, saved.file));
  const configurations = start ? [start.configuration] : configuredScopes(spec, request);
  rejectOptionsForAnyNetwork(configurations, { '--for': time !== undefined });
  const left = () => (time ?? 0) - seconds();
  const runSearch =
    time === undefined ? tools.runSearch : withEarlyStop(tools.runSearch, time, left);
  const own = startStopwatch();
  const searched = await stoppable(io, (signal) =>
    searchScopes(
      configurations,
      { ...request, prefix: start?.prefix },
      { ...tools, runSearch },
      signal,
    ),
  );
  // Several scopes may be searched at once.
  const timed = { ...searched, result: { ...searched.result, seconds: own() } };
  const checked = await finished(spec, configurations, timed, request, tools);
  const scopes = time === undefined ? undefined : scopesToContinue(checked);
  const paint = createColours(io.out.isTerminal);
  // JSON is a single object, and a later violation would supersede any verdict but HOLDS.
  const isHeldBack =
    scopes !== undefined && (format === 'json' || timed.result.outcome !== 'holds');
  if (!isHeldBack) {
    io.out.write(reportOf(checked, format, paint, details));
    await saveTraces(checked, request, io);
  }
  if (scopes === undefined) return checked;
  const all = await spendRest(checked, scopes, request, tools, left);
  io.out.write(
    isHeldBack ? reportOf(all, format, paint, details) : beyondText(all, paint, details),
  );
  if (isHeldBack && !supersedingOf(all)) await saveTraces(checked, request, io);
  if (all.beyond?.violation) await saveTraces(all.beyond.violation, request, io);
  return all;
}

/** @throws UsageError if an option needs stored states */
function refuseStateOptions({ name, model }: Spec, { time, outputs }: CheckRequest): void {
  if (time !== undefined) requireFeature(name, model, 'states', '--for');
  const output = outputs.find(({ format }) => [...GRAPH_FORMATS, 'html'].includes(format));
  if (output !== undefined)
    requireFeature(name, model, 'states', `The output format ${output.format}`);
}

/** The finished and unfinished scopes of a check; undefined if it has a result that further searches would not change. */
function scopesToContinue({ answer, configurations, code }: Finished): ScopeProgress | undefined {
  const results = answer.result.scopes ?? [answer.result];
  if (results.some(({ stopped }) => stopped === 'interrupted' || stopped === 'depth'))
    return undefined;
  const complete = results.filter((result) => result.complete);
  const unfinished = configurations.filter((_, at) => !results[at]?.complete);
  const expectation = expectationOf(answer);
  const isViolated = expectation === 'another violated';
  const isOpen =
    code === EXIT.ok ||
    isViolated ||
    expectation === 'not violated' ||
    (expectation === 'undecided' && unfinished.length > 0);
  return isOpen ? { complete, unfinished, isViolated } : undefined;
}

/** Spends the rest of the time budget after the exhaustive search of the scopes. */
async function spendRest(
  checked: Finished,
  scopes: ScopeProgress,
  request: CheckRequest,
  tools: Tools,
  left: () => number,
): Promise<Finished> {
  const { io, runSearch, lanes } = tools;
  const { spec, answer } = checked;
  const { keep, variant, engine, symmetry } = request;
  const { strategy } = answer.result;
  // A variant may declare a guided search, whose rounds should not be repeated.
  const seed = strategy === 'guided' ? nextSeed(answer.seed) : answer.seed;
  const { program, holds } = io.onDisk('');
  const version = `${program} ${holds}`;
  const kept = keep ? new SavedSearches(keep, answer.result, version, io.files) : undefined;
  const line = new ProgressLine(io.err);
  const used = startStopwatch();
  const activity = scopes.unfinished.length === 0 ? 'larger searches' : 'guided search';
  const onProgress = () =>
    line.show(() => `${spec.name}, ${activity}  ${duration(Math.max(0, left()))} left`, used());
  const { widened, isInterrupted } = await stoppable(io, async (signal) => {
    const limits = limitsOf(request, io);
    const options = { engine, strategy, seed, symmetry, limits, workers: 1, signal, onProgress };
    const context = { spec, variant, runSearch, options };
    const widened = await widen(context, scopes, { concurrency: lanes, secondsLeft: left }, kept);
    return { widened, isInterrupted: signal.aborted };
  });
  line.end();
  if (kept?.failure !== undefined) io.err.write(`${escapeInvisibleInLines(kept.failure)}\n`);
  const { violated, errors: faults } = widened;
  const violation =
    violated && (await violationOf(checked, violated, widened.seed, request, tools));
  const rest = faults.length > 0 ? EXIT.usage : isInterrupted ? EXIT.interrupted : checked.code;
  return { ...checked, beyond: { ...widened, violation }, code: violation?.code ?? rest };
}

/** Turns the result of a later search into a check of its own. */
async function violationOf(
  { spec, answer }: Finished,
  result: CheckResult,
  seed: number,
  request: CheckRequest,
  tools: Tools,
): Promise<Finished> {
  const configuration = configure(spec, result);
  const { hasDeclaredSettings } = configuration;
  const found = await combineScopeResults([configuration], [result]);
  return finished(
    spec,
    [configuration],
    { ...answer, ...found, hasDeclaredSettings, seed },
    { ...request, seed, show: undefined },
    tools,
  );
}
