/**
 * An old rising number that stays while the others rise exceeds every spread, and so leaves liveness undecided. A second search then folds
 * the widest gap instead of pruning the step: see `fast-engine/reduction/rising/gap-folder.ts`.
 */

import {
  CannotFold,
  DependsOnGap,
  FunctionFailed,
  LimitReached,
  type ModelError,
  NotShiftInvariant,
} from '../../language/errors.ts';
import { isLiveness } from '../../language/property/property.ts';
import type { Configuration, Folding } from '../../language/spec/configuration.ts';
import { NumberUse } from '../../language/values/number-use.ts';
import { REJECTED_BY_REPLAY } from '../confirmation/confirm.ts';
import { withObservationsOf } from '../engine/observations.ts';
import { skips } from '../engine/purposes.ts';
import {
  type EngineResult,
  type PropertyResult,
  type SearchOptions,
  type SearchProgress,
  type Stop,
  undecided,
} from '../engine/result.ts';
import { searchFor } from '../engine/search-for.ts';
import { stopConditionFor } from '../engine/stop-condition.ts';
import { fastEngine } from '../fast-engine/index.ts';
import { limitsAfter, startStopwatch } from '../limits/stopwatch.ts';
import { searchWithEngine } from '../pipeline/engine-pipeline.ts';
import { foldingObstacle, spreadsOf } from '../semantics/foldable.ts';

type FoldingFailure = Pick<EngineResult, 'foldingFailure' | 'foldingStopped'>;

/** The spread may have been all that kept a model finite, so the states of the second search are limited by those of the first. */
const GROWTH = { factor: 30, allowance: 50_000 };

/**
 * Adds to the result of a search what a folded search decides, or why that decides nothing.
 * @param options those of the first search, with the limits that remain
 */
export async function withFoldedSearch(
  configuration: Configuration,
  first: EngineResult,
  options: SearchOptions,
): Promise<EngineResult> {
  if (skips(options, 'folding') || !needsFolding(configuration, first, options)) return first;
  const obstacle = options.disk ? '--disk' : foldingObstacle(configuration);
  if (obstacle !== undefined)
    return { ...first, foldingFailure: `it does not support ${obstacle}` };
  const states = GROWTH.factor * first.states + GROWTH.allowance;
  const second = await searchWithNarrowestFolds(configuration, options, states);
  return 'properties' in second ? combine(configuration, first, second) : { ...first, ...second };
}

/** Unlike the other operators, `leadsTo` holds within the bounds if they prune only while nothing is pending. */
const TRIGGER_BEYOND_SPREAD = 'a step that a spread prunes may lead to a state that triggers it';

const isOpen = ({ kind, status }: PropertyResult): boolean =>
  isLiveness(kind) && status === 'undecided';

function needsFolding(
  configuration: Configuration,
  result: EngineResult,
  options: SearchOptions,
): boolean {
  const { complete, stopped, rising, properties } = result;
  if (!complete || stopped || !rising || !properties.some(isOpen)) return false;
  const violated = properties.flatMap(({ status }, index) => (status === 'violated' ? index : []));
  return (
    !stopConditionFor(configuration, options)(violated) &&
    prunedFamilies(configuration, result).length > 0
  );
}

const prunedFamilies = (
  configuration: Configuration,
  { limits }: EngineResult,
): readonly string[] =>
  spreadsOf(configuration)
    .filter((spread) => limits.some(({ name, cut }) => name === spread.name && cut > 0))
    .map(({ family }) => family);

/** Searches with ever wider folds, until the model cannot tell apart the widths that one stands for. Returns the reason if that fails. */
async function searchWithNarrowestFolds(
  configuration: Configuration,
  options: SearchOptions,
  states: number,
): Promise<EngineResult | FoldingFailure> {
  const seconds = startStopwatch();
  const spread = Math.max(...spreadsOf(configuration).map(({ limit }) => limit));
  for (let minGap = 1; ; minGap++) {
    const folding = { minGap, use: new NumberUse(true) };
    const remaining = { ...options, limits: limitsAfter(options.limits, seconds()) };
    const result = await searchOnce(configuration, folding, remaining, states).catch(asFailure);
    if (!(result instanceof Error)) return result;
    if (result instanceof LimitReached) return stoppedBy('memory');
    if (!(result instanceof DependsOnGap && minGap < spread))
      return { foldingFailure: result.reason ?? 'the model fails on a folded state' };
  }
}

function searchOnce(
  configuration: Configuration,
  folding: Folding,
  parent: SearchOptions,
  states: number,
): Promise<EngineResult> {
  const { seed, keepGoing = false } = parent;
  // A folded number is stored with its era, so a profile of these states would show growth that the model does not have.
  const onProgress = ({ profile: _, ...progress }: SearchProgress) =>
    parent.onProgress?.({ restart: 'with wide gaps folded', ...progress });
  return searchFor(
    'folding',
    parent,
    { ...configuration, folding },
    { strategy: 'bfs', seed, keepGoing, onProgress, limits: { states } },
    (scope, options) => searchWithEngine(fastEngine, scope, options),
  );
}

/** @throws the error, unless folding may be its cause. Folded states have numbers that the real model need not reach */
function asFailure(error: unknown): ModelError | LimitReached {
  for (const kind of [CannotFold, NotShiftInvariant, FunctionFailed, LimitReached])
    if (error instanceof kind) return error;
  throw error;
}

/** The second search decides the liveness properties, and may add violations. All other results stay those within the spread. */
function combine(
  configuration: Configuration,
  first: EngineResult,
  second: EngineResult,
): EngineResult {
  const isPruned = prunedFamilies(configuration, second).length > 0;
  const properties = second.properties.map((later, index) => {
    const earlier = first.properties[index];
    if (earlier?.status === 'violated') return earlier;
    if (earlier === undefined || later.status === 'violated') return later;
    if (!isLiveness(later.kind)) return earlier;
    return isPruned && later.kind === 'leads-to' && later.status === 'holds'
      ? { ...undecided(later), reason: TRIGGER_BEYOND_SPREAD }
      : later;
  });
  const failure = properties.some(isOpen) ? explainFailure(second) : {};
  const isNew = ({ status }: PropertyResult, index: number) =>
    status !== 'undecided' && status !== first.properties[index]?.status;
  if (!properties.some(isNew))
    return { ...first, ...failure, ...(isCutOff(second) && { stopped: second.stopped }) };
  return {
    ...withObservationsOf(second, [first]),
    properties,
    // The audit backs the invariants within the spread. It would have more states than a search that has ended early.
    audit: second.complete ? first.audit : undefined,
    parts: first.parts,
    folded: prunedFamilies(configuration, first),
    ...failure,
  };
}

const isCutOff = ({ stopped }: EngineResult): boolean =>
  stopped === 'interrupted' || stopped === 'time';

const stoppedBy = (stop: Stop): FoldingFailure => ({
  foldingStopped: stop,
  foldingFailure: stop === 'interrupted' ? 'it was interrupted' : `it reached its limit on ${stop}`,
});

function explainFailure({ stopped, complete, limits, properties }: EngineResult): FoldingFailure {
  if (stopped !== undefined) return stoppedBy(stopped);
  if (!complete) return {};
  const rejected = properties.find(({ reason }) => reason === REJECTED_BY_REPLAY);
  const pruning = limits.filter(({ cut }) => cut > 0).map(({ name }) => name);
  return {
    foldingFailure: rejected?.reason ?? `a bound (${pruning.join(' or ')}) still prunes steps`,
  };
}
