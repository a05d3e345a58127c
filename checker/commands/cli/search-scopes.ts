import { ModelError } from '../../language/errors.ts';
import { requireFeature, supports } from '../../language/model/capabilities.ts';
import { type Configuration, configureScopes } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import {
  changesModel,
  type SpecSettings,
  type Variant,
  type VariantSearch,
} from '../../language/spec/variant.ts';
import { type CheckReport, failureToShow, isFailed } from '../../output/report/outcome.ts';
import type { checkConfiguration } from '../../search/check.ts';
import { checkScopes, rejectOptionsForAnyNetwork } from '../../search/check-scopes.ts';
import { runInMacrotask } from '../../search/engine/limits/macrotask.ts';
import { runAttributed } from '../../search/engine/limits/running-call.ts';
import {
  RESULT_NOT_NEEDED,
  type SearchLimits,
  type SearchOptions,
} from '../../search/engine/result.ts';
import { searchInRounds } from '../../search/guided/rounds.ts';
import { replayTrace } from '../../search/trace/replay.ts';
import type { SearchPath, Trace } from '../../search/trace/trace.ts';
import type { Lanes } from '../../search/widening/schedule.ts';
import type { Io } from '../outside/io.ts';
import { MEMORY_SHARE } from './options.ts';
import { ProgressDisplay } from './progress.ts';
import type { SearchFlags } from './request.ts';

/** The functions that commands use. */
export interface Tools {
  readonly io: Io;
  readonly runSearch: typeof checkConfiguration;
  readonly lanes: Lanes;
}

/** Starts work, and returns a function that awaits its result. */
export function begin<Result>(work: () => Promise<Result>): () => Promise<Result> {
  const result = work();
  // The caller sees the rejection when it awaits the result.
  result.catch(() => {});
  return () => result;
}

/** Runs searches so that an interruption stops them with a report. At other times an interruption ends the program. */
export async function stoppable<Result>(
  io: Io,
  run: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const controller = new AbortController();
  const done = io.onInterrupt(() => controller.abort());
  try {
    return await run(controller.signal);
  } finally {
    done();
  }
}

/**
 * Searches a spec, or a variant of it, in its scopes, and shows the progress on standard error.
 * @param configurations one for each scope
 * @param prefix the text before the progress
 * @throws ModelError with the name of the spec, if the model or the spec is at fault
 */
export async function searchScopes(
  configurations: readonly Configuration[],
  request: SearchFlags & { readonly prefix?: SearchPath | undefined } & Pick<SearchOptions, 'show'>,
  { io, runSearch: check, lanes }: Tools,
  signal: AbortSignal,
  prefix = '',
): Promise<CheckReport> {
  const { engine, symmetry, queue, disk, keepGoing } = request;
  const { strategy, seed, declaredLimit } = chosenSearch(request, configurations[0]?.search);
  const { workers = queue === undefined ? io.cores : 1 } = request;
  const limits = { ...limitsOf(request, io), ...(declaredLimit && { states: declaredLimit }) };

  rejectOptions(configurations, request);
  // A violation makes the searches of later scopes needless.
  const done = new AbortController();
  const either = AbortSignal.any([signal, done.signal]);
  const options = { engine, strategy, seed, symmetry, keepGoing, workers, signal: either };
  const search = async (configuration: Configuration, left: SearchLimits) => {
    const scope = configurations.length === 1 ? '' : `${configuration.scope}  `;
    const part = scope === '' ? undefined : configuration.scope?.replaceAll(/[/\\]/g, '-');
    const display = new ProgressDisplay(io.err, prefix + scope);
    const run: typeof check =
      strategy === 'guided' &&
      supports(configuration, 'strategies') &&
      !configuration.environment.isAnyNetwork
        ? (one, options) => searchInRounds(one, options, check, lanes.most)
        : check;
    try {
      return await run(configuration, {
        ...options,
        limits: limitsFor(configuration, left),
        ...(request.prefix && { prefix: request.prefix }),
        ...(request.show !== undefined && { show: request.show }),
        // A mutant runs the same functions as the original model, which is searched first.
        watchesHiddenState: configuration.removal === undefined,
        // A queue gives a search to one worker at a time.
        ...(disk && { disk: { ...io.onDisk(disk), part, isAlone: queue !== undefined } }),
        onProgress: (progress) => display.show(progress),
      });
    } catch (error) {
      throw withSpec(configuration.spec, error);
    } finally {
      display.end();
    }
  };
  const { violates, model } = configurations[0]!;
  // The unchanged model is searched in every scope. Without a limit for all scopes together, the searches can run in parallel.
  const areIndependent =
    supports(configurations[0]!, 'parallelism') &&
    strategy !== 'guided' &&
    violates === undefined &&
    limits.states === undefined &&
    limits.seconds === undefined;
  const begun = new Map(
    (areIndependent ? configurations : []).map((one) => [one, begin(() => search(one, limits))]),
  );
  const found = await checkScopes(
    configurations,
    limits,
    (one, left) => begun.get(one)?.() ?? search(one, left),
    keepGoing,
    signal,
  );
  done.abort(RESULT_NOT_NEEDED);
  const hasDeclaredSettings = configurations.every((one) => one.hasDeclaredSettings);
  return {
    ...found,
    kind: model.kind,
    violates,
    hasDeclaredSettings,
    limits,
    declaredLimit,
    seed,
    isStrict: request.strict,
  };
}

/** @throws UsageError if an option does not work with the kind of search that the configurations need */
function rejectOptions(
  configurations: readonly Configuration[],
  {
    queue,
    engine,
    explicit,
    disk,
    limits,
    prefix,
  }: SearchFlags & { readonly prefix?: SearchPath | undefined },
): void {
  if (queue !== undefined)
    for (const one of configurations) requireFeature(one.spec, one, 'parallelism', '--queue');
  rejectOptionsForAnyNetwork(configurations, {
    '--from': prefix,
    '--engine reference': engine === 'reference',
    [`--strategy ${explicit.strategy}`]: (explicit.strategy ?? 'bfs') !== 'bfs',
    '--disk': disk,
    '--max-depth': limits.depth !== undefined,
  });
}

/** The covering search of a mutant may store this many states. It is slow per state, and a mutant that needs unlimited faults fails early. */
const MUTANT_COVERING_STATES = 20_000;

const limitsFor = ({ removal, environment }: Configuration, limits: SearchLimits): SearchLimits =>
  removal !== undefined && environment.isAnyNetwork
    ? { ...limits, states: Math.min(limits.states ?? Infinity, MUTANT_COVERING_STATES) }
    : limits;

/** An explicit option overrides what a variant declares, which overrides the default. */
const chosenSearch = ({ explicit, strategy, seed }: SearchFlags, declared: VariantSearch = {}) => ({
  strategy: explicit.strategy ?? declared.strategy ?? strategy,
  seed: explicit.seed ?? declared.seed ?? seed,
  declaredLimit: explicit.hasLimit ? undefined : declared.maxStates,
});

/** The limits of a search, with that of the memory. The workers of a queue know their own memory. */
export const limitsOf = ({ queue, limits }: SearchFlags, { megabytes }: Io): SearchLimits => ({
  ...(queue === undefined && { megabytes: Math.max(1, Math.floor(megabytes * MEMORY_SHARE)) }),
  ...limits,
});

/** Calls `configureScopes`, and records the definition of the model as the running call. */
export const configuredScopes: typeof configureScopes = (spec, ...chosen) =>
  runAttributed(`${spec.name}: the definition of the model`, () =>
    configureScopes(spec, ...chosen),
  );

/** Adds the name of the spec to the message of a `ModelError`. Returns other errors unchanged. */
const withSpec = (spec: string, error: unknown): unknown =>
  error instanceof ModelError && !error.message.startsWith(spec)
    ? new ModelError(`${spec}: ${error.message}`, { cause: error.cause })
    : error;

/** The state limit of a control search after a violation that may be far too deep for breadth-first search. */
const CONTROL_STATES = 20_000;

/**
 * Whether the original model fails a variant's property in the same scope, so that the variant shows nothing. If the variant changes
 * functions, its other settings are kept. This control search is breadth-first, and goes only as deep as the counterexample. If another
 * strategy found that, the search is also limited in states, and the counterexample is first replayed in the original model.
 */
export async function failsAnyway(
  spec: Spec,
  answer: CheckReport,
  request: SearchFlags,
  tools: Tools,
  signal: AbortSignal,
): Promise<boolean> {
  const { variant: name = '', scope, set = {} } = answer.result;
  const variant = spec.variants[name];
  const found = failureToShow(answer);
  if (variant === undefined || found?.name !== variant.violates) return false;
  // The original model need not allow the prefix, and a search from the start to that depth would hardly end.
  if (answer.result.prefix !== undefined) return false;
  const correct = correctForms(spec, variant, set, found.scope ?? scope, found.name);
  const { strategy, complete, states, isCovering } = answer.result;
  const isInOrder = supports(spec.model, 'states') && !correct[0]?.environment.isAnyNetwork;
  const hasDepth = found.path?.loop === undefined && isInOrder;
  const depth = hasDepth ? found.path?.steps.length : undefined;
  const isPartial = strategy !== 'bfs' || isCovering === true;
  if (isPartial && (await replaysIn(correct[0], answer.traceOf(found)))) return true;
  const most = Math.max(CONTROL_STATES, complete ? 2 * states : 0);
  const limits = {
    ...request.limits,
    ...(depth !== undefined && { depth }),
    ...(isPartial && { states: most }),
  };
  const { result } = await searchScopes(
    correct,
    {
      ...request,
      strategy: 'bfs',
      explicit: { ...request.explicit, strategy: 'bfs' },
      disk: undefined,
      limits,
    },
    tools,
    signal,
    `${spec.name}, original model  `,
  );
  return result.properties.some((one) => one.name === found.name && isFailed(one));
}

const replaysIn = async (configuration?: Configuration, trace?: Trace): Promise<boolean> =>
  configuration !== undefined &&
  trace !== undefined &&
  (await runInMacrotask(() => replayTrace(trace, configuration))).verdict === 'confirmed';

/**
 * Whether a variant replaces rules, and none of them gave another answer in a step of its counterexample. Where a run cannot go on, the rule
 * may have forbidden the step that is missing.
 */
export const playsNoPart = (
  { variants }: Spec,
  { variant, property, loop, steps }: Trace,
): boolean =>
  Object.keys(variants[variant ?? '']?.replaces ?? {}).length > 0 &&
  loop === undefined &&
  property.kind !== 'deadlock-free' &&
  steps.every(({ overruled }) => overruled === undefined);

function correctForms(
  spec: Spec,
  variant: Variant,
  settings: SpecSettings,
  scope: string | undefined,
  name: string,
): readonly Configuration[] {
  const own = Object.entries(settings).filter(
    ([setting]) => changesModel(variant) || !(setting in variant.set),
  );
  const set = { ...(changesModel(variant) && variant.set), ...Object.fromEntries(own) };
  // A witness is missing only if no scope reaches it.
  return configuredScopes(spec, { scope, set }).map((configuration) => ({
    ...configuration,
    properties: configuration.properties.filter((property) => property.name === name),
    violates: name,
  }));
}
