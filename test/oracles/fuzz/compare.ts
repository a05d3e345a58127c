import { hasAnyNetwork } from '../../../checker/language/spec/any-network.ts';
import { type Configuration, configure } from '../../../checker/language/spec/configuration.ts';
import { compareAnyNetwork } from './any-network/compare.ts';
import { differencesOf } from './differences.ts';
import type { Family } from './families.ts';
import { Oracle } from './oracle.ts';
import { forbiddingPrunedTargets } from './pruned-targets.ts';
import { createRandomSource, type RandomSource } from './random-source.ts';
import { drawResumed, drawThreads, drawTrial, drawWalks, runTrial, type Trial } from './trial.ts';

/** One model in this many is also searched by random walks, or by several threads. */
const WALKS_EVERY = 4;
const THREADS_EVERY = 5;

const drawsFor = ({ trials }: Family, seed: number) => [
  ...Array.from({ length: trials }, () => drawTrial),
  ...((seed + 1) % WALKS_EVERY === 0 ? [drawWalks] : []),
  ...(seed % THREADS_EVERY === 1 ? [drawThreads] : []),
];

/** The searches with invariants about pruned steps. */
const drawsBeyond = (seed: number) => [
  drawTrial,
  [drawResumed, drawThreads, drawWalks, drawTrial][seed % 4]!,
];

type Draw = (random: RandomSource, whole: Configuration, oracle: Oracle) => Trial;

export interface Comparison {
  /** The number of searches by the fast engine with the drawn properties; 0 if the model was skipped because of its size. */
  readonly searches: number;
  /** The report on the first search that differs from the oracle, if one does. */
  readonly difference?: string;
}

/** Draws the model of a family for a seed, and compares searches of it with the oracle. The result depends on nothing else. */
export async function compare(family: Family, seed: number): Promise<Comparison> {
  const random = createRandomSource(seed);
  const report = (lines: readonly string[]) =>
    [
      `The model of the family ${family.name} with the seed ${seed} differs:`,
      ...lines,
      `To repeat it: npm run fuzz -- --family ${family.name} --from ${seed} --seeds 1`,
    ].join('\n  ');
  let searches = 0;
  let trial: Trial | undefined;
  try {
    await family.crossCheck?.(createRandomSource(seed));
    const spec = family.draw(random);
    if (family.ownComparison) return countOf(await family.ownComparison(spec, random));
    const configuration = configure(spec);
    if (hasAnyNetwork(configuration, configuration.parameters)) {
      const differences = compareAnyNetwork(configuration, random);
      if (differences?.length) return { searches: 1, difference: report(differences) };
      return countOf(differences);
    }
    const oracle = Oracle.of(configuration);
    if (oracle === undefined) return { searches };
    /** Returns the report on the first search that differs. */
    const differenceIn = async (draws: readonly Draw[], whole: Configuration, expected: Oracle) => {
      for (const draw of draws) {
        trial = draw(random, whole, expected);
        if (whole === configuration) searches++;
        const differences = differencesOf(trial, await runTrial(trial), expected);
        if (differences.length > 0) return report([...differences, ...settingsOf(trial)]);
      }
      return undefined;
    };
    let difference = await differenceIn(drawsFor(family, seed), configuration, oracle);
    const beyond = forbiddingPrunedTargets(configuration, oracle, random);
    if (beyond) difference ??= await differenceIn(drawsBeyond(seed), ...beyond);
    return { searches, ...(difference && { difference }) };
  } catch (error) {
    const thrown = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { searches, difference: report([thrown, ...(trial ? settingsOf(trial) : [])]) };
  }
}

/** For a comparison that runs one search, or returns undefined if it skips the model. */
const countOf = (result: unknown): Comparison => ({ searches: result === undefined ? 0 : 1 });

const settingsOf = ({ configuration, options, disk, sizeLimits }: Trial): readonly string[] => [
  `Properties: ${configuration.properties.map(({ name }) => name).join(', ') || 'none'}`,
  `Options: ${JSON.stringify({ ...options, disk })}`,
  `Size limits: ${JSON.stringify(sizeLimits)}`,
];
