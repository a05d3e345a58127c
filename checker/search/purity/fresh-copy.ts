/**
 * Tests whether a changed outer variable affects a model's results, by comparing them with those of a freshly loaded copy of the program.
 */

import { groupBy } from '../../language/collections.ts';
import { HIDDEN_STATE_REMEDY, ModelError } from '../../language/errors.ts';
import type { ModelInstance } from '../../language/model/instance.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { type Selection, selectionOf } from '../../language/spec/selection.ts';
import type { Json } from '../../language/values/canonical.ts';
import { deserialiseState, serialiseState } from '../engine/state-serialisation.ts';
import type { Deadline } from '../limits/deadline.ts';
import { runAttributed, setActivity } from '../limits/running-call.ts';
import type { ProtocolState } from '../semantics/protocol-state.ts';
import { type StateResults, sampleResults } from '../semantics/result-sampling.ts';
import type { ModelState } from '../semantics/transition-system.ts';
import { replayPath } from '../trace/build-trace.ts';
import { lastStateOf, statesOf } from '../trace/execution.ts';
import type { SearchPath } from '../trace/trace.ts';
import { findCachedRead } from './cached-reads.ts';
import { withFunctionSource } from './error-source.ts';

/** Evaluates a model in a fresh copy of the program. All modules are loaded from scratch, so no earlier call can influence the results. */
export type FreshCopy = (selection: Selection, label: EvaluationRequest) => Iterable<FreshResults>;

interface EvaluationRequest {
  /** The state to evaluate, encoded by `serialiseState`; undefined for the initial states and their successors. */
  readonly data: Json | undefined;
  /** The names of the properties to evaluate. A search may check only some of those in the spec. */
  readonly names: readonly string[];
  /** If given, the functions are not called beforehand, and the actions run in this order. The result is then only that of the state itself. */
  readonly order?: (typeof ORDERS)[number] | undefined;
}

/** If one function sets a variable that another reads, the reader sees its first value in one of these orders. */
const ORDERS = ['declared', 'reversed'] as const;

interface FreshResults extends StateResults {
  /** The result of `findCachedRead`. It is not thrown, because the fresh copy has its own error classes. */
  readonly cachedRead: string | undefined;
}

/** The number of states that are evaluated in a fresh copy of the program. */
const MAX_STATES = 8;

/** The number of those that are also evaluated in each of `ORDERS`. */
const MAX_ORDERED_STATES = 3;

/**
 * The results of a model that has just been loaded. In each state its processes, messages and actions are first called in reverse order, so a
 * function that caches its first result, or numbers values as it meets them, returns a different result than in the original program.
 */
export function* freshResultsOf(
  declared: Configuration,
  request: EvaluationRequest,
): Iterable<FreshResults> {
  const { data, names, order } = request;
  const { model } = declared;
  const properties = declared.properties.filter(({ name }) => names.includes(name));
  const configuration = { ...declared, properties };
  if (order !== undefined) {
    const ordered =
      order === 'reversed' ? { ...configuration, model: reverseActions(model) } : configuration;
    for (const results of resultsFor(ordered, request)) yield { ...results, cachedRead: undefined };
    return;
  }
  const reversed = {
    ...configuration,
    model: {
      ...model,
      actions: model.actions.toReversed(),
      processes: model.processes.toReversed(),
    },
  };
  let cachedRead: string | undefined;
  const all = sampleResults(configuration, stateOf(data), (state) => {
    cachedRead ??= findCachedRead(reversed, reverseProcesses(model, state));
  });
  for (const results of all) yield { ...results, cachedRead };
}

/** A walk depends on the order of the actions, so with an `order` it ends at its first state. */
function* resultsFor(configuration: Configuration, { data, order }: EvaluationRequest) {
  for (const results of sampleResults(configuration, stateOf(data))) {
    yield results;
    if (order !== undefined) return;
  }
}

/** The actions of one name keep their order, as do the processes, because a model's results may depend on those. */
const reverseActions = (model: ModelInstance): ModelInstance => ({
  ...model,
  actions: [...groupBy(model.actions, ({ name }) => name).values()].reverse().flat(),
  processes: model.processes.map(({ role, ...process }) => ({
    ...process,
    role: { ...role, actions: Object.fromEntries(Object.entries(role.actions ?? {}).reverse()) },
  })),
});

const stateOf = (data: Json | undefined) => (data === undefined ? data : deserialiseState(data));

/** A state of a model, for the model with its processes in reverse order. */
function reverseProcesses({ kind }: ModelInstance, state: ModelState): ModelState {
  if (kind === 'system') return state;
  // The model is a protocol.
  const { processes, ...others } = state as ProtocolState;
  return {
    ...others,
    processes: processes
      .toReversed()
      .map((process) => ({ ...process, inbox: process.inbox.toReversed() })),
  };
}

/** Loads a fresh copy of the program. Only the command can do this. */
let reload: (() => Promise<FreshCopy>) | undefined;

export function registerFreshCopyLoader(load: () => Promise<FreshCopy>): void {
  reload = load;
}

/**
 * Compares the results of a model with those of freshly loaded copies: one copy for each of some deep states, and one for the initial states.
 * Within one copy, a cache with an incomplete key always repeats its wrong result. Does nothing where the program cannot be reloaded.
 * @param isPass whether no function throws, so that the order of their calls cannot matter. Each order then gets copies of its own
 * @throws ModelError with the first result that differs
 */
export async function compareWithFreshCopies(
  configuration: Configuration,
  samples: readonly SearchPath[],
  deadline: Deadline,
  isPass: boolean,
): Promise<void> {
  if (reload === undefined) return;
  setActivity('comparing with a freshly loaded model');
  const serialisedStates = await deadline.run(() =>
    deepStates(configuration, samples).flatMap(serialiseState),
  );
  const { model, properties } = configuration;
  const names = properties.map(({ name }) => name);
  const orders = isPass && !(model.kind === 'system' && model.isAsync) ? ORDERS : [];
  const requests: readonly EvaluationRequest[] = [
    ...[...serialisedStates, undefined].map((data) => ({ data, names })),
    ...orders.flatMap((order) =>
      serialisedStates.slice(0, MAX_ORDERED_STATES).map((data) => ({ data, names, order })),
    ),
  ];
  for (const request of requests) {
    const freshCopy = await reload();
    await deadline.run(() => compareResults(configuration, request, freshCopy));
  }
}

/** The last states of some paths, then those before the last one of the first path. */
function deepStates(
  configuration: Configuration,
  paths: readonly SearchPath[],
): readonly ModelState[] {
  const executions = paths.map((path) => replayPath(configuration, path)[0]!);
  const before = executions
    .slice(0, 1)
    .flatMap((execution) => statesOf(execution).toReversed().slice(1));
  return [...executions.map(lastStateOf), ...before].slice(0, MAX_STATES);
}

/** @throws ModelError with the first result that differs */
function compareResults(
  configuration: Configuration,
  request: EvaluationRequest,
  freshCopy: FreshCopy,
): void {
  const { spec } = configuration;
  const description = `${spec}: a function of the model or a property`;
  const freshResults = freshCopy(selectionOf(configuration), request)[Symbol.iterator]();
  const originalResults = resultsFor(configuration, request);
  for (;;) {
    const [{ value: original, done }, { value: freshValue }] = runAttributed(description, () => [
      originalResults.next(),
      freshResults.next(),
    ]);
    if (done || original === undefined) break;
    const fresh: FreshResults | undefined = freshValue;
    if (fresh?.cachedRead !== undefined)
      throw new ModelError(
        `${spec}: ${fresh.cachedRead}, so it caches its result outside the state.\n  state: ${original.state()}\n${HIDDEN_STATE_REMEDY}`,
      );
    for (const label of new Set([...original.results.keys(), ...(fresh?.results.keys() ?? [])])) {
      const [stale, expected] = [original.results.get(label), fresh?.results.get(label)];
      if (stale?.key === expected?.key) continue;
      const message =
        `${spec}: ${label} depends on earlier calls of the model.\n` +
        `  state: ${original.state()}\n  result after the search: ${stale?.format() ?? 'none'}\n  result in a freshly loaded copy: ${expected?.format() ?? 'none'}\n${HIDDEN_STATE_REMEDY}`;
      throw new ModelError(
        withFunctionSource(message, configuration, (stale ?? expected)?.transition),
      );
    }
  }
}
