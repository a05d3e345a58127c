import { filterEntries } from '../../language/collections.ts';
import { ignoringErrors, UsageError } from '../../language/errors.ts';
import { requireStates } from '../../language/model/live-model.ts';
import { type Configuration, configure } from '../../language/spec/configuration.ts';
import { settingsToRepeat } from '../../language/spec/effective-settings.ts';
import { scopesOf } from '../../language/spec/scopes.ts';
import { selectionOf } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { escapeInvisibleInLines } from '../../language/values/escape.ts';
import { hashOf } from '../../language/values/hash.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { modulesOf } from '../../output/explorer/browser-specs.ts';
import { explorerPage } from '../../output/explorer/html.ts';
import type { FindResponse } from '../../output/explorer/page-data.ts';
import {
  type ExplorerPath,
  emptyPath,
  pathFromText,
  pathToText,
} from '../../output/explorer/path.ts';
import { pathOfTrace } from '../../output/explorer/path-of-trace.ts';
import { recordAll, recordPath } from '../../output/explorer/recording.ts';
import { PathReplayer } from '../../output/explorer/replayed-path.ts';
import type { Respond } from '../../output/explorer/server.ts';
import { locateHandlers } from '../../output/explorer/sources.ts';
import { type CheckError, errorText } from '../../output/report/check-error.ts';
import { commandLine, shellQuote } from '../../output/report/command-line.ts';
import { RESULT_NOT_NEEDED } from '../../search/engine/result.ts';
import { runInMacrotask } from '../../search/limits/macrotask.ts';
import { noteAllVariables } from '../../search/purity/external-inputs.ts';
import { isWitness } from '../../search/semantics/evaluate-predicate.ts';
import { isLegacyAsyncTrace } from '../../search/trace/legacy-async-trace.ts';
import { replayTrace } from '../../search/trace/replay.ts';
import type { Trace } from '../../search/trace/trace.ts';
import type { Io } from '../io/io.ts';
import { EXIT, type ExitCode, exitCodeWithErrors, toCheckError } from './exit-code.ts';
import { isFile, type LoadedSpecs, selectSpecs, specNamed } from './load-specs.ts';
import { readTrace } from './replay-command.ts';
import type { ExploreRequest } from './request.ts';
import { type CommandContext, interruptible, searchScopes } from './search-scopes.ts';

/**
 * `explore`: serves the page of the explorer, and runs the searches that it requests, until the program is interrupted.
 * `loading/watch.mjs` restarts this command when a file is saved. From then on, the page shows a loading error and the command keeps running.
 */
export async function runExplore(
  request: ExploreRequest,
  loaded: LoadedSpecs,
  context: CommandContext,
): Promise<ExitCode> {
  const { io } = context;
  const loadErrors = uniqueBy(loaded.errors, causeOf);
  const content = await loadPageContent(request, loaded, io).catch(async (thrown) => {
    // A spec is missing if its module has failed to load.
    const isMissing = thrown instanceof UsageError && (request.restarted || isFile(request.spec));
    const failures = isMissing && loadErrors.length > 0 ? loadErrors : [toCheckError(thrown)];
    const data = { start: emptyPath(request), found: [], sources: { handlers: {}, files: {} } };
    return { specs: [], bundle: await io.bundle([]), data, failures };
  });
  const { specs, bundle, failures } = content;
  for (const skipped of loadErrors)
    if (!failures.map(causeOf).includes(causeOf(skipped)))
      io.err.write(`Skipped: ${escapeInvisibleInLines(skipped.message)}\n`);
  for (const failure of failures) io.err.write(errorText(failure, io.err));
  if (failures.length > 0 && !request.restarted) return exitCodeWithErrors(failures, EXIT.ok);
  const error = failures.map(({ message }) => message).join('\n') || undefined;
  // The page may run code that has not run here.
  noteAllVariables();
  const replayer = new PathReplayer(specs);
  const recordings = await runInMacrotask(() => recordAll(replayer, [content.data.start]));
  const data = { ...content.data, recordings };
  const selectionKey = JSON.stringify(selectionOf(request));
  const status = { subject: selectionKey, version: hashOf(explorerPage(bundle, data)), error };
  const page = explorerPage(bundle, { ...data, served: status });
  const find = oneAtATime((path, signal) => findTrace(path, specs, request, context, signal));
  const respond: Respond = async (path, query, closed) => {
    if (path === '/') return page;
    if (path === '/status') return JSON.stringify(status);
    if (path === '/record')
      return JSON.stringify((await runInMacrotask(() => recordPath(replayer, query))) ?? null);
    return path === '/find' ? JSON.stringify(await find(pathFromText(query), closed)) : undefined;
  };
  const firstSelection = request.restarted ?? pathToText(emptyPath(data.start));
  const address = await io.serve(respond, request.port, firstSelection);
  if (!request.restarted)
    io.out.write(`Exploring ${data.start.spec} at ${address}\nPress Ctrl-C to stop.\n`);
  else if (error === undefined) io.out.write(`Reloaded ${data.start.spec}.\n`);
  return new Promise(() => {});
}

/** Every module that imports a broken one fails too, with the same text after the names of the modules. */
const causeOf = ({ message }: CheckError): string => /: .*/.exec(message)?.[0] ?? message;

async function loadPageContent(request: ExploreRequest, loaded: LoadedSpecs, io: Io) {
  const isTrace = /\.(json|dot|svg)$/.test(request.spec);
  const start = await runInMacrotask(() =>
    (isTrace ? savedPath : initialPath)(request, loaded, io),
  );
  requireStates(start.spec, specNamed(loaded.specs, start.spec).model, 'The explorer');
  const { specs } = selectSpecs(loaded, isTrace ? start.spec : request.spec);
  const sources = await runInMacrotask(() => locateHandlers(specs, io.files.read));
  const data = { start, found: [], sources };
  return { specs, bundle: await io.bundle(modulesOf(specs)), data, failures: [] };
}

/** An empty path in the chosen variant, scope and settings. @throws UsageError if one of them does not exist */
function initialPath(request: ExploreRequest, loaded: LoadedSpecs): ExplorerPath {
  const [spec] = selectSpecs(loaded, request.spec).specs;
  if (spec === undefined) throw new UsageError(`${request.spec} does not export a spec.`);
  const { scope = scopesOf(spec, false)[0] } = request;
  return emptyPath(configure(spec, { ...request, scope }));
}

/** The path of a counterexample file. @throws UsageError if the model no longer allows this execution */
function savedPath(
  { spec: file, restarted }: ExploreRequest,
  { specs }: LoadedSpecs,
  io: Io,
): ExplorerPath {
  const trace = readTrace(file, io.files);
  const spec = specNamed(specs, trace.spec);
  // After an edit of a parameter or a budget, the trace's old value would override the new one.
  const edited = restarted && ignoringErrors(() => configure(spec, pathFromText(restarted)));
  const configuration = edited || configurationOf(trace, spec);
  // A replay migrates a trace of an earlier format.
  const replayed = isLegacyAsyncTrace(trace, configuration) && replayTrace(trace, configuration);
  const path = pathOfTrace(configuration, replayed && 'trace' in replayed ? replayed.trace : trace);
  if (path !== undefined) return path;
  // The open page replays what is left of the trace.
  if (restarted) return emptyPath(configuration);
  throw new UsageError(
    `The trace in ${file} no longer matches the model. To see the differences, run ${commandLine('replay', shellQuote(file))}`,
  );
}

/** The scope that has the settings of a trace, or else the defaults with the overrides that give them. */
function configurationOf(trace: Trace, spec: Spec): Configuration {
  const variant = trace.variant ?? undefined;
  const differencesFrom = (scope: string | undefined) => {
    const declared = ignoringErrors(() => settingsToRepeat(configure(spec, { variant, scope })));
    return filterEntries(settingsToRepeat(trace), ([name, value]) => declared?.[name] !== value);
  };
  const scope = scopesOf(spec, true).find(
    (name) => Object.keys(differencesFrom(name)).length === 0,
  );
  return configure(spec, { variant, scope, set: differencesFrom(scope) });
}

/** Runs one search at a time. A search is cancelled by the next one, or when its page stops waiting for it. */
function oneAtATime(search: (path: ExplorerPath, cancelled: AbortSignal) => Promise<FindResponse>) {
  let cancelPrevious = () => {};
  let previous: Promise<unknown> = Promise.resolve();
  return (path: ExplorerPath, closed?: AbortSignal): Promise<FindResponse> => {
    const controller = new AbortController();
    cancelPrevious();
    cancelPrevious = () => controller.abort(RESULT_NOT_NEEDED);
    closed?.addEventListener('abort', cancelPrevious);
    const response = previous
      .then(() => search(path, controller.signal))
      .catch((error) => ({ none: toCheckError(error).message }));
    previous = response;
    return response;
  };
}

/** Searches for a path's property: first in the scope of the path, then in the others. */
async function findTrace(
  path: ExplorerPath,
  specs: readonly Spec[],
  request: ExploreRequest,
  context: CommandContext,
  cancelled: AbortSignal,
): Promise<FindResponse> {
  const { shows: propertyName = '' } = path;
  const spec = specNamed(specs, path.spec);
  let verb = 'violates';
  for (const scope of new Set([path.scope, ...scopesOf(spec, false)])) {
    const configuration = configure(spec, { ...path, scope });
    const properties = configuration.properties.filter(
      (property) => property.name === propertyName,
    );
    if (properties.some(({ kind }) => isWitness(kind))) verb = 'reaches';
    // The others still say which errors of tasks the spec expects.
    const unchecked = configuration.properties.filter((property) => !properties.includes(property));
    // A variant declares the search for its own violation. Other traces should be the shortest.
    const search = propertyName === configuration.violates ? configuration.search : undefined;
    const searched = { ...configuration, properties, unchecked, violates: propertyName, search };
    const { result, traceOf } = await interruptible(context.io, (signal) =>
      // A search that is cancelled before its turn never settles.
      Promise.race([
        searchScopes([searched], request, context, AbortSignal.any([signal, cancelled])),
        rejectOnAbort(cancelled),
      ]),
    );
    const trace = result.properties.map(traceOf).find((found) => found !== undefined);
    const found = trace && (await runInMacrotask(() => pathOfTrace(configuration, trace)));
    if (found !== undefined) return { found };
    if (!result.complete)
      return {
        none: `The search stopped at its limits, and has found no execution that ${verb} "${propertyName}".`,
      };
  }
  return { none: `No scope ${verb} "${propertyName}".` };
}

const rejectOnAbort = (signal: AbortSignal): Promise<never> =>
  new Promise((_, reject) => {
    const fail = () => reject(new UsageError('A later search has cancelled this one.'));
    if (signal.aborted) fail();
    else signal.addEventListener('abort', fail);
  });
