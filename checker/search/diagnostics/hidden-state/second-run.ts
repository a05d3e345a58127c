/**
 * Tests whether a changed outer variable affects a model's results, by comparing them with those of a freshly loaded copy of the program.
 */

import { HIDDEN_STATE_REMEDY, ModelError } from '../../../language/errors.ts';
import type { ModelInstance } from '../../../language/model/instance.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { type Selection, selectionOf } from '../../../language/spec/selection.ts';
import type { Json } from '../../../language/values/canonical.ts';
import type { Deadline } from '../../engine/limits/deadline.ts';
import { runAttributed, setActivity } from '../../engine/limits/running-call.ts';
import { deserialiseState, serialiseState } from '../../engine/state-serialisation.ts';
import type { ProtocolState } from '../../semantics/protocol-state.ts';
import {
  type SampledResult,
  type StateResults,
  sampleResults,
} from '../../semantics/result-sampling.ts';
import type { ModelState } from '../../semantics/transition-system.ts';
import { replayPath } from '../../trace/build-trace.ts';
import { lastStateOf, statesOf } from '../../trace/execution.ts';
import type { SearchPath } from '../../trace/trace.ts';
import { cachedRead } from './cached-reads.ts';

/** Evaluates a model in a fresh copy of the program. All modules are loaded from scratch, so no earlier call can influence the results. */
export type SecondRun = (selection: Selection, question: Question) => Iterable<FirstAnswers>;

interface Question {
  /** The state to evaluate, encoded by `dataOf`; undefined for the initial states and their successors. */
  readonly data: Json | undefined;
  /** The names of the properties to evaluate. A search may check only some of those in the spec. */
  readonly names: readonly string[];
}

interface FirstAnswers extends StateResults {
  /** The result of `findCachedRead`. It is not thrown, because the fresh copy has its own error classes. */
  readonly remembered: string | undefined;
}

/** The number of states that are evaluated in a fresh copy of the program. */
const STATES = 8;

/**
 * The results of a model that has just been loaded. In each state its processes, messages and actions are first called in reverse order, so a
 * function that caches its first result, or numbers values as it meets them, returns a different result than in the original program.
 */
export function* firstAnswersOf(
  declared: Configuration,
  { data, names }: Question,
): Iterable<FirstAnswers> {
  const { model } = declared;
  const properties = declared.properties.filter(({ name }) => names.includes(name));
  const configuration = { ...declared, properties };
  const reversed = {
    ...configuration,
    model: {
      ...model,
      actions: model.actions.toReversed(),
      processes: model.processes.toReversed(),
    },
  };
  let remembered: string | undefined;
  const all = sampleResults(
    configuration,
    data === undefined ? data : deserialiseState(data),
    (state) => {
      remembered ??= cachedRead(reversed, reversedIn(model, state));
    },
  );
  for (const answers of all) yield { ...answers, remembered };
}

/** A state of a model, for the model with its processes in reverse order. */
function reversedIn({ kind }: ModelInstance, state: ModelState): ModelState {
  if (kind === 'system') return state;
  // The model is a protocol.
  const { processes, ...others } = state as ProtocolState;
  return {
    ...others,
    processes: processes.toReversed().map((one) => ({ ...one, inbox: one.inbox.toReversed() })),
  };
}

/** Loads a fresh copy of the program. Only the command can do this. */
let reload: (() => Promise<SecondRun>) | undefined;

export function knowSecondRun(load: () => Promise<SecondRun>): void {
  reload = load;
}

/**
 * Compares the results of a model with those of freshly loaded copies: one copy for each of some deep states, and one for the initial states.
 * Within one copy, a cache with an incomplete key always repeats its wrong result. Does nothing where the program cannot be reloaded.
 * @throws ModelError with the first result that differs
 */
export async function compareWithFreshCopies(
  configuration: Configuration,
  samples: readonly SearchPath[],
  deadline: Deadline,
): Promise<void> {
  if (reload === undefined) return;
  setActivity('comparing with a freshly loaded model');
  const deep = await deadline.run(() => deepStates(configuration, samples).flatMap(serialiseState));
  for (const data of [...deep, undefined]) {
    const second = await reload();
    await deadline.run(() => compareAnswers(configuration, data, second));
  }
}

/** The last states of some paths, then those before the last one of the first path. */
function deepStates(
  configuration: Configuration,
  paths: readonly SearchPath[],
): readonly ModelState[] {
  const runs = paths.map((path) => replayPath(configuration, path)[0]!);
  const before = runs.slice(0, 1).flatMap((run) => statesOf(run).toReversed().slice(1));
  return [...runs.map(lastStateOf), ...before].slice(0, STATES);
}

/** @throws ModelError with the first result that differs */
function compareAnswers(
  configuration: Configuration,
  data: Json | undefined,
  second: SecondRun,
): void {
  const { spec } = configuration;
  const place = `${spec}: a function of the model or a property`;
  const names = configuration.properties.map(({ name }) => name);
  const others = second(selectionOf(configuration), { data, names })[Symbol.iterator]();
  const own = sampleResults(configuration, data === undefined ? data : deserialiseState(data));
  for (;;) {
    const [{ value: here, done }, { value: there }] = runAttributed(place, () => [
      own.next(),
      others.next(),
    ]);
    if (done || here === undefined) break;
    const fresh: FirstAnswers | undefined = there;
    if (fresh?.remembered !== undefined)
      throw new ModelError(
        `${spec}: ${fresh.remembered}, so it caches its result outside the state.\n  state: ${here.state()}\n${HIDDEN_STATE_REMEDY}`,
      );
    for (const question of new Set([...here.results.keys(), ...(fresh?.results.keys() ?? [])])) {
      const [one, another] = [here.results.get(question), fresh?.results.get(question)];
      if (one?.key !== another?.key)
        throw differentAnswers(spec, question, here.state(), one, another);
    }
  }
}

const differentAnswers = (
  spec: string,
  question: string,
  state: string,
  afterwards: SampledResult | undefined,
  first: SampledResult | undefined,
): ModelError =>
  new ModelError(
    `${spec}: ${question} depends on earlier calls of the model.\n` +
      `  state: ${state}\n  result after the search: ${afterwards?.text() ?? 'none'}\n  result in a freshly loaded copy: ${first?.text() ?? 'none'}\n${HIDDEN_STATE_REMEDY}`,
  );
