/** The exhaustive part of `check --for`: chooses the settings and the time limit of the next search above the declared scopes. */

import type { ParameterValues } from '../../language/model/parameters.ts';
import { type Raisable, raised } from './raisable.ts';
import { isChoked, keyOf, Results, type Searched } from './results.ts';

/** Everything on which the choice of the next exhaustive search depends. */
export interface Situation {
  readonly raisable: readonly Raisable[];
  /** The results of the scopes, all complete. */
  readonly scopes: readonly Searched[];
  /** The results of larger searches. */
  readonly searched: readonly Searched[];
  /** The results of an earlier version of the model, which serve only as estimates. */
  readonly earlier: readonly Searched[];
  /** The parameters of the running searches. */
  readonly running: readonly ParameterValues[];
}

/** A larger search that is not complete. */
export interface Open {
  readonly parameters: ParameterValues;
  /** The number of increments that lead to it from a scope. */
  readonly ring: number;
  /** Whether the last increment added a process. */
  readonly isSize: boolean;
  /** The estimated number of states, for ordering searches. */
  readonly expected: number;
  /** Its summary, if a limit stopped it. */
  readonly cut: Searched | undefined;
}

/** The estimated factor by which one increment multiplies the states. */
const GROWTH = 5;

/** The time is divided into at least this many parts, even if there are fewer searches at one distance. */
const MIN_PARTS = 8;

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
export function nextSearch(
  situation: Situation,
  seconds: number,
  lanes: number,
): NextSearch | undefined {
  if (seconds < 1) return undefined;
  const running = new Set(situation.running.map(keyOf));
  const known = new Results(situation.searched, []);
  const violated = situation.earlier.find(
    ({ end, parameters }) =>
      end === 'violated' && !running.has(keyOf(parameters)) && known.at(parameters) === undefined,
  );
  if (violated !== undefined)
    return {
      parameters: violated.parameters,
      seconds: Math.min(seconds, Math.max(MIN_RECHECK_SECONDS, 4 * violated.seconds)),
    };
  const open = openSearches(situation);
  const isWaiting = ({ parameters }: Open) => !running.has(keyOf(parameters));
  const shareOf = (parts: number) => Math.min(seconds, (seconds * lanes) / parts);
  for (const ring of new Set(open.map((one) => one.ring).toSorted((one, other) => one - other))) {
    const all = open.filter((one) => one.ring === ring);
    // The running searches need their share of the time, too.
    const unfinished = all.filter(({ cut }) => cut === undefined);
    const [fresh] = unfinished.filter(isWaiting).toSorted(byOrder);
    if (fresh !== undefined) {
      const share = shareOf(Math.max(MIN_PARTS, unfinished.length));
      return {
        parameters: fresh.parameters,
        seconds: Math.min(seconds, Math.max(MIN_SECONDS, share)),
      };
    }
    const again = retryOf(all.filter(isWaiting), shareOf(all.length));
    if (again !== undefined) return again;
  }
  return retryOf(open.filter(isWaiting), seconds);
}

/** The first of some unfinished searches, unless it would not get much more time than before. */
function retryOf(cut: readonly Open[], seconds: number): NextSearch | undefined {
  const [first] = cut.toSorted(byOrder);
  return first?.cut !== undefined && seconds > RETRY_FACTOR * first.cut.seconds
    ? { parameters: first.parameters, seconds }
    : undefined;
}

const byOrder = (one: Open, other: Open): number =>
  Number(other.isSize) - Number(one.isSize) || one.expected - other.expected;

/** The searches that are one increment above a complete one, and not complete themselves. */
export function openSearches(situation: Situation): readonly Open[] {
  const results = new Results([...situation.scopes, ...situation.searched], situation.raisable);
  const earlier = new Results(situation.earlier, []);
  const open = new Map<string, Open>();
  for (const scope of situation.scopes)
    for (const one of openAbove(scope, situation.raisable, results)) {
      const key = keyOf(one.parameters);
      const known = open.get(key);
      const expected = earlier.at(one.parameters)?.states ?? one.expected;
      if (known === undefined || known.ring > one.ring) open.set(key, { ...one, expected });
    }
  return [...open.values()];
}

function openAbove(
  scope: Searched,
  raisable: readonly Raisable[],
  results: Results,
): readonly Open[] {
  const first = { parameters: scope.parameters, ring: 0, isSize: false, expected: 0 };
  const all: (Omit<Open, 'cut'> & { readonly result: Searched | undefined })[] = [
    { ...first, result: scope },
  ];
  const seen = new Set<string>();
  // The list grows while it is read.
  for (const { result: lower, ring } of all) {
    if (lower?.end !== 'complete') continue;
    const isChokedBelow = isChoked(lower, scope, raisable);
    for (const { parameters, isSize } of raisesAbove(lower, raisable)) {
      const key = keyOf(parameters);
      // The bounds would overconstrain a still larger system, too.
      if (seen.has(key) || (isChokedBelow && isSize)) continue;
      seen.add(key);
      const result = results.at(parameters);
      all.push({
        parameters,
        isSize,
        result,
        // Raising the bounds that overconstrain a larger system counts as part of adding its process.
        ring: ring + (isChokedBelow && !isSize ? 0 : 1),
        expected: Math.max(result?.states ?? 0, lower.states * GROWTH),
      });
    }
  }
  return all.flatMap(({ result, ...one }) =>
    result === undefined || result.end === 'cut' ? { ...one, cut: result } : [],
  );
}

/** The parameters that are one increment above a complete search. Bounds that pruned nothing are not raised. */
const raisesAbove = (
  { parameters: own, cuts }: Searched,
  raisable: readonly Raisable[],
): readonly Pick<Open, 'parameters' | 'isSize'>[] =>
  raisable.flatMap((raise) => {
    const isSize = raise.kind === 'size';
    const parameters = raised(own, raise);
    return parameters === undefined || (!isSize && cuts[raise.name] === 0)
      ? []
      : [{ parameters, isSize }];
  });
