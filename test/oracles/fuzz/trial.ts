import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { provideInspector } from '../../../checker/language/inspector.ts';
import { isLiveness } from '../../../checker/language/property/property.ts';
import type { Configuration } from '../../../checker/language/spec/configuration.ts';
import type { Exploration } from '../../../checker/search/engine/engine.ts';
import type { SearchLimits, SearchOptions } from '../../../checker/search/engine/result.ts';
import { fastEngine } from '../../../checker/search/fast-engine/index.ts';
import type { SizeLimits } from '../../../checker/search/fast-engine/size-limits.ts';
import { NODE_INSPECTOR } from '../../../checker/search/reflection/node-inspector.ts';
import { isWitness } from '../../../checker/search/semantics/evaluate-predicate.ts';
import { checkInTurns } from '../../unit/search/parallel/simulated-threads.ts';
import { withSizeLimits } from '../reference/size-limits.ts';
import type { Oracle } from './oracle.ts';
import type { RandomSource } from './random-source.ts';

// The engine inspects closures to decide whether it may call them speculatively.
provideInspector(NODE_INSPECTOR);

/** Only a faulty engine reaches these limits, which keep it from running forever. */
const RUNAWAY = { states: 1000, seconds: 100 };

/** One search by the fast engine, with some of a model's properties. */
export interface Trial {
  readonly configuration: Configuration;
  readonly options: SearchOptions;
  readonly sizeLimits: Partial<SizeLimits>;
  /** Set for a search on disk. With `crashAt`, it is abandoned at that turn and then resumed. */
  readonly disk?: { readonly maxFingerprints: number; readonly crashAt?: number };
}

/** @param diskRarity one search in this many is on disk, unless it has liveness */
export function drawTrial(
  random: RandomSource,
  whole: Configuration,
  oracle: Oracle,
  diskRarity = 12,
): Trial {
  const { below, oneIn, pick } = random;
  const configuration = { ...whole, properties: drawProperties(random, whole, oracle) };
  const hasLiveness = configuration.properties.some(({ kind }) => isLiveness(kind));
  const isOnDisk = !hasLiveness && oneIn(diskRarity);
  const options: SearchOptions = {
    engine: pick('auto', 'auto', 'fast', 'plain', 'plain'),
    strategy: !isOnDisk && oneIn(6) ? 'dfs' : 'bfs',
    seed: 1,
    symmetry: !oneIn(3),
    keepGoing: !oneIn(4),
    limits: { ...RUNAWAY, ...(oneIn(isOnDisk ? 2 : 12) && drawLimit(random, oracle)) },
  };
  const disk = {
    maxFingerprints: pick(1, 1, 4, 12, 1000),
    ...(oneIn(6) && { crashAt: 2 + below(10) }),
  };
  const sizeLimits = oneIn(4) ? {} : drawSizeLimits(random, oracle.unreduced.states);
  return { configuration, options, sizeLimits, ...(isOnDisk && { disk }) };
}

/** A search on disk that crashes and resumes. */
export function drawResumed(random: RandomSource, whole: Configuration, oracle: Oracle): Trial {
  const trial = drawTrial(random, whole, oracle, 1);
  return { ...trial, disk: { ...trial.disk!, crashAt: 2 + random.below(10) } };
}

/**
 * Random walks, which check only safety here. In a partial search, the limit on states also limits the steps. Walks of one step are so many
 * that they take every first step.
 */
export function drawWalks(random: RandomSource, whole: Configuration, oracle: Oracle): Trial {
  const { below, oneIn } = random;
  const { options, sizeLimits } = drawTrial(random, whole, oracle);
  const properties = whole.properties.filter(
    ({ name, kind }) => !isLiveness(kind) && oracle.verdicts.has(name) && oneIn(2),
  );
  const limits = oneIn(2) ? { depth: 1, states: 2000 } : { depth: 2 + below(20), states: 200 };
  return {
    configuration: { ...whole, properties },
    options: {
      ...options,
      strategy: 'random',
      seed: 1 + below(100),
      purpose: 'partial round',
      round: { kind: 'walks' },
      limits,
    },
    sizeLimits,
  };
}

/** A parallel search. It has no liveness and ends at the first violation, so half of them leave out the violated properties. */
export function drawThreads(random: RandomSource, whole: Configuration, oracle: Oracle): Trial {
  const { configuration, options, sizeLimits } = drawTrial(random, whole, oracle);
  const mayFail = random.oneIn(2);
  const properties = configuration.properties.filter(
    ({ name, kind }) =>
      !isLiveness(kind) &&
      (mayFail || isWitness(kind) || oracle.verdicts.get(name)?.kind !== 'found'),
  );
  const own = { seed: random.below(1000), threads: random.pick(2, 3, 5), keepGoing: false };
  return {
    configuration: { ...whole, properties },
    options: { ...options, ...own, strategy: 'bfs', purpose: 'engine test' },
    sizeLimits,
  };
}

/** A limit that cuts the search short, or one that just suffices. */
const drawLimit = (
  { below, pick }: RandomSource,
  { unreduced: { states, depth } }: Oracle,
): SearchLimits =>
  pick({ states }, { states }, { states: 1 + below(states) }, { depth: 1 + below(depth + 1) });

/** Most random properties are decided at once or never, so this prefers the others. It keeps few, so that they read little. */
function drawProperties(
  { below, oneIn }: RandomSource,
  { properties }: Configuration,
  { verdicts }: Oracle,
) {
  const decided = properties.filter(({ name }) => verdicts.has(name));
  const rarity = 1 + below(3);
  return decided.filter(({ name, kind }) => {
    if (isLiveness(kind)) return !oneIn(3);
    return oneIn(verdicts.get(name)?.distance ? rarity : kind === 'refinement' ? 2 : 12);
  });
}

/** Each limit is drawn on its own, because a tiny value of one can hide the effect of another. */
export function drawSizeLimits(
  { below, oneIn, pick }: RandomSource,
  states: number,
): Partial<SizeLimits> {
  const review = 1 + below(states);
  return {
    ...(oneIn(3) && { treeNodes: pick(2, 6, 16) }),
    ...(oneIn(3) && { tableBytes: pick(0, 300, 1500) }),
    ...(oneIn(3) && { minEntries: below(4) }),
    ...(oneIn(2) && { buckets: pick(4, 16) }),
    ...(oneIn(2) && { combinations: pick(1, 4, 16) }),
    ...(oneIn(2) && { firstGrouping: pick(1, 4) }),
    ...(oneIn(2) && { block: 1 + below(5) }),
    ...(oneIn(2) && { minRound: 1 + below(6) }),
    ...(oneIn(2) && { successors: pick(1, 4, 8) }),
    ...(oneIn(2) && { idsPerByte: pick(1, 2, 3) }),
    // A shard that grows writes several megabytes.
    ...(oneIn(40) && { shardLoad: 1 / 2500, shardBytes: pick(0, 2 ** 30) }),
    splitThresholds: [review, 2 * review],
    earlySplitThresholds: [Math.ceil(review / 4)],
    minMisses: [states, 1, 2][review % 3]!,
    testsBeforeDirectCalls: 0,
    decodedCollections: 8 ** (review % 2),
    localViews: 4 ** (review % 4),
    chunkBytes: [0, 256, 2 ** 20][(review + states) % 3]!,
    recentOrbits: 4 ** (review % 5),
    ...(oneIn(2) && { minCapacity: pick(1, 2), maxCapacity: pick(2, 8, 512) }),
  };
}

export const runTrial = ({
  configuration,
  options,
  sizeLimits,
  disk,
}: Trial): Promise<Exploration> =>
  withSizeLimits(sizeLimits, () => {
    if (options.threads) return exploreInThreads(configuration, options);
    return disk
      ? exploreOnDisk(configuration, options, disk)
      : fastEngine.explore(configuration, options);
  });

/** The threads' results are merged only after their replay, so this converts them back. */
async function exploreInThreads(
  configuration: Configuration,
  options: SearchOptions,
): Promise<Exploration> {
  const result = await checkInTurns(configuration, options);
  return {
    ...result,
    decisions: result.properties.map(({ status, path }) =>
      path ? { kind: 'found', path } : { kind: status === 'undecided' ? status : 'nothing' },
    ),
    prunedCounts: result.limits.map(({ cut }) => cut),
    hasKeyContaining: () => false,
  };
}

class Crash extends Error {}

async function exploreOnDisk(
  configuration: Configuration,
  options: SearchOptions,
  { maxFingerprints, crashAt }: NonNullable<Trial['disk']>,
): Promise<Exploration> {
  const folder = mkdtempSync(join(tmpdir(), 'holds-fuzz-'));
  // A checkpoint follows every round or only the last, so that none depends on the clock.
  const explore = (interval: number, more: Partial<SearchOptions> = {}) =>
    fastEngine.explore(configuration, {
      ...options,
      ...more,
      disk: { folder, maxFingerprints, interval, takesOver: true },
    });
  let turns = 0;
  const onSlice = () => {
    if (++turns === crashAt) throw new Crash();
  };
  try {
    return await explore(crashAt === undefined ? Infinity : 0, { onSlice });
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    return await explore(Infinity);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
