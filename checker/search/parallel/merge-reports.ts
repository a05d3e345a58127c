/** Each thread has observed only its own calls of the model. Their evidence combines like that of scopes. */

import { mapValues, minBy, sumOf } from '../../language/collections.ts';
import { findingKey } from '../../language/findings/finding.ts';
import { mergeRuleCoverage } from '../../language/model/rules.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { sumActionCounts } from '../combined-result.ts';
import { NeededLimits } from '../engine/blocking.ts';
import { type Coverage, confirmedFindings, mergeEvidence } from '../engine/evidence.ts';
import type { EngineResult } from '../engine/result.ts';
import type { ThreadReport } from './run-thread.ts';

type Results = readonly EngineResult[];

/** The search is complete only if it is in every thread, and has a violation if any thread has one. */
export function mergeReports(
  configuration: Configuration,
  reports: readonly ThreadReport[],
): EngineResult {
  const all = reports.flatMap(({ result }) => result ?? []);
  const unfinished = all.filter(({ complete }) => !complete);

  const decisive = minBy(
    unfinished.length > 0 ? unfinished : all,
    (result) => -weightOfViolations(result),
  )!;
  // A thread that ends early lacks the last blocks of the others.
  const { states, transitions, depth, symmetry } = minBy(all, (result) => -result.transitions)!;
  const levels = reports.flatMap((report) => report.levels).sort(([a], [b]) => a - b);
  const limits = new NeededLimits();
  for (const occurrence of reports.flatMap((report) => report.occurrences)) limits.add(occurrence);
  return {
    ...decisive,
    states,
    transitions,
    depth,
    symmetry: symmetry && { ...symmetry, ...symmetryTests(all) },
    ...(decisive.levels && { levels: levels.map(([, size]) => size) }),
    blocked: decisive.complete ? limits.blockingOf(configuration) : undefined,
    properties: decisive.properties.map(({ untested, ...property }, index) =>
      untested && all.every(({ properties }) => properties[index]?.untested)
        ? { ...property, untested }
        : property,
    ),
    findings: decisive.complete ? confirmedFindings(all) : unanimousFindings(unfinished),
    refuted: mergeEvidence(all).refuted,
    ...mergeObservations(all),
    threads: { expansions: reports.map(({ expanded }) => expanded) },
  };
}

/** In an unfinished search, a thread does not refute everything that it has seen to be false. */
const unanimousFindings = (all: Results) =>
  confirmedFindings(all).filter((finding) =>
    all.every(({ findings = [] }) => findings.map(findingKey).includes(findingKey(finding))),
  );

/** Only one thread may know of a violation, or may have had the time to confirm it. */
const weightOfViolations = ({ properties }: EngineResult): number =>
  sumOf(properties, ({ status, unconfirmed }) => (status !== 'violated' ? 0 : unconfirmed ? 1 : 2));

const unionOf = <Source, Item>(
  all: readonly Source[],
  itemsOf: (source: Source) => readonly Item[] | undefined,
): Item[] => [...new Set(all.flatMap((source) => itemsOf(source) ?? []))];

function symmetryTests(all: Results) {
  const effects = all.flatMap(({ symmetry }) => symmetry || []);
  const sampled = unionOf(effects, (effect) => effect.sampled);
  return {
    isProven: effects.every(({ isProven }) => isProven),
    ...(sampled.length > 0 && { sampled }),
  };
}

function mergeObservations(all: Results) {
  const rules = all.map((result) => result.rules).filter((one) => one !== undefined);
  const coverages = all.flatMap(({ coverage }) => coverage ?? []);
  return {
    actions: sumActionCounts(all),
    limits: all[0]!.limits.map((limit, index) => ({
      ...limit,
      cut: sumOf(all, ({ limits }) => limits[index]!.cut),
    })),
    idleProcesses: all[0]!.idleProcesses?.filter((id) =>
      all.every(({ idleProcesses }) => idleProcesses?.includes(id)),
    ),
    modelRuns: sumOf(all, ({ modelRuns = 0 }) => modelRuns),
    sampledCalls: unionOf(all, ({ sampledCalls }) => sampledCalls),
    hasOverflowed: all.some(({ hasOverflowed }) => hasOverflowed),
    readsEnvironment: all.some(({ readsEnvironment }) => readsEnvironment),
    heapLimit: all.find(({ heapLimit }) => heapLimit)?.heapLimit,
    rulesInProperties: [...new Map(unionOf(all, ({ rulesInProperties }) => rulesInProperties))],
    ...(rules.length > 0 && { rules: mergeRuleCoverage(rules) }),
    ...(coverages.length > 0 && { coverage: mergeCoverage(coverages) }),
  };
}

const mergeCoverage = (all: readonly Coverage[]): Coverage => ({
  model: unionOf(all, ({ model }) => model),
  properties: mapValues(all[0]!.properties, (_, name) =>
    unionOf(all, ({ properties }) => properties[name]),
  ),
});
