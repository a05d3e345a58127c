/** The exhaustive part of `check --for`: chooses the settings and the time limit of the next search above the declared scopes. */

import type { ParameterValues } from '../../../language/model/parameters.ts';
import { type IntegerSetting, increment } from '../settings.ts';
import {
  type ExhaustiveSummary,
  isOverconstrained,
  isUnfinished,
  parametersKey,
  prunesNothing,
  SummaryIndex,
} from './summaries.ts';

/** Everything on which the choice of the next exhaustive search depends. */
export interface ExhaustiveSearches {
  /** The bounds and process counts that may be incremented. */
  readonly settings: readonly IntegerSetting[];
  /** The results of the scopes, all complete. */
  readonly scopes: readonly ExhaustiveSummary[];
  /** The results of larger searches. */
  readonly searched: readonly ExhaustiveSummary[];
  /** The results of an earlier version of the model, which serve only as estimates. */
  readonly earlier: readonly ExhaustiveSummary[];
  /** The parameters of the running searches. */
  readonly running: readonly ParameterValues[];
}

/** A larger search that is not complete. */
interface Candidate {
  readonly parameters: ParameterValues;
  /** The number of increments from a scope to these parameters. */
  readonly distance: number;
  /** Whether the last increment added a process. */
  readonly addsProcess: boolean;
  /** The estimated number of states, for ordering searches. */
  readonly estimate: number;
  /** Its summary, if a limit stopped it. */
  readonly unfinished: ExhaustiveSummary | undefined;
}

/** The estimated factor by which one increment multiplies the states. */
const GROWTH = 5;

/** The time is divided into at least this many parts, even if there are fewer searches at one distance. */
const MIN_SHARES = 8;

/** The minimum time limit of a search, in seconds. */
const MIN_SECONDS = 2;

/** The minimum time limit of a search that found a violation in an earlier run, in seconds. */
const MIN_RECHECK_SECONDS = 10;

/** A search that ran out of time is repeated only if its time limit grows by more than this factor. */
const RETRY_FACTOR = 1.5;

/** An exhaustive search, with its time limit in seconds. */
export interface NextSearch {
  readonly parameters: ParameterValues;
  readonly seconds: number;
}

/**
 * Chooses the next exhaustive search by its distance from the scopes: first those with one increment, then with two, and so on. At one
 * distance, searches with more processes go first, then the smallest ones, and each gets an equal share of the time. Before the next
 * distance, unfinished searches are repeated if they would get much more time. A search that found a violation in an earlier run precedes
 * all others.
 * @param seconds the time left
 * @param concurrency the number of searches that run at the same time
 * @returns undefined if no search is worth the time that is left
 */
export function chooseNextSearch(
  state: ExhaustiveSearches,
  seconds: number,
  concurrency: number,
): NextSearch | undefined {
  if (seconds < 1) return undefined;
  const running = new Set(state.running.map(parametersKey));
  const isPending = ({ parameters }: Pick<NextSearch, 'parameters'>) =>
    !running.has(parametersKey(parameters));
  const completed = new SummaryIndex(state.searched, []);
  const violated = state.earlier
    .filter(isPending)
    .find(({ end, parameters }) => end === 'violated' && completed.get(parameters) === undefined);
  if (violated !== undefined)
    return {
      parameters: violated.parameters,
      seconds: Math.min(seconds, Math.max(MIN_RECHECK_SECONDS, 4 * violated.seconds)),
    };
  const candidates = findCandidates(state);
  const shareOf = (shares: number) => Math.min(seconds, (seconds * concurrency) / shares);
  const distances = candidates
    .map((search) => search.distance)
    .toSorted((left, right) => left - right);
  for (const distance of new Set(distances)) {
    const all = candidates.filter((search) => search.distance === distance);
    // The running searches need their share of the time, too.
    const untried = all.filter(({ unfinished }) => unfinished === undefined);
    const [next] = untried.filter(isPending).toSorted(byPriority);
    if (next !== undefined) {
      const share = Math.max(MIN_SECONDS, shareOf(Math.max(MIN_SHARES, untried.length)));
      return { parameters: next.parameters, seconds: Math.min(seconds, share) };
    }
    const retry = nextRetry(all.filter(isPending), shareOf(all.length));
    if (retry !== undefined) return retry;
  }
  return nextRetry(candidates.filter(isPending), seconds);
}

/** The first of some unfinished searches, unless it would not get much more time than before. */
function nextRetry(searches: readonly Candidate[], seconds: number): NextSearch | undefined {
  const [first] = searches.toSorted(byPriority);
  return first?.unfinished !== undefined && seconds > RETRY_FACTOR * first.unfinished.seconds
    ? { parameters: first.parameters, seconds }
    : undefined;
}

const byPriority = (left: Candidate, right: Candidate): number =>
  Number(right.addsProcess) - Number(left.addsProcess) || left.estimate - right.estimate;

/** The searches that are one increment above a complete one, and not complete themselves. */
export function findCandidates(state: ExhaustiveSearches): readonly Candidate[] {
  const results = new SummaryIndex([...state.scopes, ...state.searched], state.settings);
  const earlier = new SummaryIndex(state.earlier, []);
  const candidates = new Map<string, Candidate>();
  for (const scope of state.scopes)
    for (const search of candidatesAbove(scope, state.settings, results)) {
      const key = parametersKey(search.parameters);
      const known = candidates.get(key);
      const estimate = earlier.get(search.parameters)?.states ?? search.estimate;
      if (known === undefined || known.distance > search.distance)
        candidates.set(key, { ...search, estimate });
    }
  return [...candidates.values()];
}

function candidatesAbove(
  scope: ExhaustiveSummary,
  settings: readonly IntegerSetting[],
  results: SummaryIndex,
): readonly Candidate[] {
  const first = { parameters: scope.parameters, distance: 0, addsProcess: false, estimate: 0 };
  const all: (Omit<Candidate, 'unfinished'> & {
    readonly result: ExhaustiveSummary | undefined;
  })[] = [{ ...first, result: scope }];
  const visited = new Set<string>();
  // The list grows while it is read.
  for (const { result: lower, distance } of all) {
    if (lower?.end !== 'complete') continue;
    const isLowerOverconstrained = isOverconstrained(lower, scope, settings);
    for (const { parameters, addsProcess } of incrementsOf(lower, settings)) {
      const key = parametersKey(parameters);
      // The bounds are too low for this many processes (they overconstrain the system), and would be for more.
      if (visited.has(key) || (isLowerOverconstrained && addsProcess)) continue;
      visited.add(key);
      const result = results.get(parameters);
      all.push({
        parameters,
        addsProcess,
        result,
        // Raising the bounds that overconstrain a larger system counts as part of adding its process.
        distance: distance + (isLowerOverconstrained && !addsProcess ? 0 : 1),
        estimate: Math.max(result?.states ?? 0, lower.states * GROWTH),
      });
    }
  }
  return all.flatMap(({ result, ...search }) =>
    result === undefined || isUnfinished(result) ? { ...search, unfinished: result } : [],
  );
}

/** The parameters that are one increment above a complete search. Bounds that pruned nothing are not raised, and after a blocked search only the bound that blocked it is. */
const incrementsOf = (
  base: ExhaustiveSummary,
  settings: readonly IntegerSetting[],
): readonly Pick<Candidate, 'parameters' | 'addsProcess'>[] =>
  settings.flatMap((setting) => {
    if (base.blocked && setting.name !== base.blocked.bound) return [];
    const addsProcess = setting.kind === 'process count';
    const parameters = increment(base.parameters, setting);
    return parameters === undefined || (!addsProcess && prunesNothing(base, setting.name))
      ? []
      : [{ parameters, addsProcess }];
  });
