import { isLiveness } from '../../../../language/property/property.ts';
import type { Configuration } from '../../../../language/spec/configuration.ts';
import type { Decision } from '../../engine.ts';
import {
  limitsOfLivenessCheck,
  limitsOfSearch,
  runWithin,
  type Stoppable,
} from '../../limits/run-within.ts';
import { beginLastWork } from '../../limits/running-call.ts';
import { NEEDLESS, type SearchOptions } from '../../result.ts';
import type { Search } from '../search/search.ts';
import { decideLiveness, isDecided } from './decide-liveness.ts';

/** The number of states that are judged first, and how many times as many in each later turn. */
const NEAREST = 1000;
const GROWTH = 4;

/** Whether liveness properties are decided on the state graph after the search. An incomplete graph may still show a violation. */
export const needsGraph = ({ properties }: Configuration, { strategy }: SearchOptions): boolean =>
  strategy !== 'random' && properties.some(({ kind }) => isLiveness(kind));

/** The options of a search that leaves time and memory for judging liveness. */
export const reservingForLiveness = (
  configuration: Configuration,
  options: SearchOptions,
): SearchOptions =>
  needsGraph(configuration, options)
    ? { ...options, limits: limitsOfSearch(options.limits) }
    : options;

/**
 * Decides the liveness properties after a search unless it has found enough. If the search was given up, or there is no time for all
 * states, those near the initial ones are judged.
 * @param options those of the command; the search left a part of its limits
 * @param results receives the decision on each property, by number
 * @param seconds returns the time since the search began
 */
export async function checkLiveness(
  configuration: Configuration,
  options: SearchOptions,
  search: Search,
  results: Map<number, Decision>,
  seconds: () => number,
): Promise<void> {
  if (!needsGraph(configuration, options) || search.hasEnough) return;
  // The model has run for these states, and need not run again.
  const expanded = search.isAborted ? search.states - search.frontier : search.states;
  if (!search.isAborted) {
    const turns = untilAborted(decideLiveness(configuration, search, results), search);
    await runWithin(reservingForLiveness(configuration, options), search, turns, seconds);
  }
  if (search.isAborted && expanded > 0 && options.signal?.reason !== NEEDLESS)
    await judgeEarly(configuration, options, search, expanded, results);
}

/** Ends a generator early once the search is given up. */
function* untilAborted(turns: Generator<void, void, void>, search: Search) {
  for (const _ of turns) {
    yield;
    if (search.isAborted) return;
  }
}

/**
 * Judges liveness on the first states of a search that was given up, within the time and memory that it has left. If a signal has stopped it,
 * the next one ends the judgement.
 */
async function judgeEarly(
  configuration: Configuration,
  { limits, signal, onProgress }: SearchOptions,
  search: Search,
  states: number,
  results: Map<number, Decision>,
): Promise<void> {
  const isInterrupted = search.stopped === 'interrupted';
  const lastWork = isInterrupted ? beginLastWork() : undefined;
  let isOver = false;
  const judgement: Stoppable = {
    ...{ isJudging: true, states, transitions: search.transitions },
    ...{ depth: search.depth, frontier: search.frontier },
    stop: () => {
      isOver = true;
    },
  };
  function* turns() {
    for (const _ of judgeNearest(configuration, search, states, results)) {
      yield;
      if (isOver || lastWork?.isEnded()) return;
    }
  }
  try {
    await runWithin(
      {
        limits: limitsOfLivenessCheck(limits, search.stopped),
        ...(!isInterrupted && signal && { signal }),
        ...(onProgress && { onProgress }),
      },
      judgement,
      turns(),
    );
  } finally {
    lastWork?.done();
  }
}

/**
 * Judges first the states that the search found first, then more and more of them. So a violation near the initial states is found, however
 * large the search was.
 */
function* judgeNearest(
  configuration: Configuration,
  search: Search,
  states: number,
  results: Map<number, Decision>,
): Generator<void, void, void> {
  for (let most = NEAREST; ; most *= GROWTH) {
    yield* decideLiveness(configuration, search, results, Math.min(most, states));
    const isOpen = configuration.properties.some(
      ({ kind }, property) => isLiveness(kind) && !isDecided(results, property),
    );
    if (!isOpen || most >= states) return;
  }
}
