/**
 * What a search observes about a model, apart from its verdict and its size. Scopes, rounds, threads, hunts and folded searches all combine
 * their observations here, so that none of them can forget a field.
 */

import { groupBy, mapValues, ownValue, sumOf } from '../../language/collections.ts';
import { CODES } from '../../language/findings/codes.ts';
import { type Finding, findingKey } from '../../language/findings/finding.ts';
import { mergeRuleCoverage, type RuleCoverage } from '../../language/model/rules.ts';
import {
  type Coverage,
  confirmedFindings,
  type DiagnosticEvidence,
  mergeEvidence,
} from './evidence.ts';

/** A new field does not compile without a rule in `RULES`. */
export interface Observations extends DiagnosticEvidence {
  /** Every action, handler and possible fault of the model, with how often it was taken. */
  readonly actions: readonly { readonly name: string; readonly taken: number }[];
  /** Every bound, with the number of transitions that it pruned (`cut`). */
  readonly limits: readonly {
    readonly name: string;
    readonly limit: number;
    readonly cut: number;
    /** The description of a bound that the model itself declares: see `BuiltInBound`. */
    readonly words?: string;
  }[];
  /** The processes that took none of their steps. Only a complete search by the fast engine reports them. */
  readonly idleProcesses?: readonly string[] | undefined;
  /** Whether a fault with an unlimited budget has dropped messages that a finite budget could keep. */
  readonly hasOverflowed?: boolean | undefined;
  /** Whether a full channel has dropped a message in a network with a latency or late messages. */
  readonly hasExceededCapacity?: boolean | undefined;
  /** Whether no property or bound has read `faults`, `isPaused` or `isCut`. Only a complete search by the fast engine reports it. */
  readonly ignoresFaults?: boolean | undefined;
  /** The functions and properties whose purity was tested in only a sample of their calls. */
  readonly sampledCalls?: readonly string[];
  /** For async code with snapshotted fakes, sentences that say what a pass does not cover. */
  readonly caveats?: readonly string[] | undefined;
  /** The branches that ran; undefined if they were not measured. */
  readonly coverage?: Coverage | undefined;
  /** The values that the model's rules returned. */
  readonly rules?: RuleCoverage | undefined;
  /** The rules that properties called, each with one of these properties. */
  readonly rulesInProperties?: readonly (readonly [rule: string, property: string])[];
}

type Search = Observations & { readonly complete: boolean };
type Searches = readonly Search[];
type Merged = Required<Observations>;

/**
 * The rule for each field. Whatever any search has seen counts. That something never happened can be concluded only from `peers`, the
 * searches that are as complete as the merged one.
 */
const RULES: {
  readonly [Field in keyof Merged]: (all: Searches, peers: Searches) => Merged[Field];
} = {
  actions: (all) =>
    Array.from(
      groupBy(
        all.flatMap(({ actions }) => actions),
        ({ name }) => name,
      ).values(),
      (group) => ({
        ...group[0]!,
        taken: sumOf(group, ({ taken }) => taken),
      }),
    ),
  // Two bounds may have one name, so they are matched by their position.
  limits: (all) =>
    (all.find(({ limits }) => limits.length > 0)?.limits ?? []).map((bound, index) => ({
      ...bound,
      cut: sumOf(all, ({ limits }) => limits[index]?.cut ?? 0),
    })),
  idleProcesses: (_, peers) =>
    peers[0]?.idleProcesses?.filter((id) =>
      peers.every(({ idleProcesses }) => idleProcesses?.includes(id)),
    ),
  hasOverflowed: (all) => all.some(({ hasOverflowed }) => hasOverflowed) || undefined,
  hasExceededCapacity: (all) => all.some((one) => one.hasExceededCapacity) || undefined,
  ignoresFaults: (_, peers) =>
    (peers.length > 0 && peers.every(({ ignoresFaults }) => ignoresFaults)) || undefined,
  sampledCalls: (all) => unionOf(all, ({ sampledCalls }) => sampledCalls),
  caveats(all) {
    const caveats = unionOf(all, (one) => one.caveats);
    return caveats.length === 0 ? undefined : caveats;
  },
  coverage(all) {
    const measured = all.flatMap(({ coverage }) => coverage ?? []);
    return measured.length === 0 ? undefined : mergeCoverage(measured);
  },
  rules(all) {
    const recorded = all.map(({ rules }) => rules).filter((rules) => rules !== undefined);
    return recorded.length === 0 ? undefined : mergeRuleCoverage(recorded);
  },
  rulesInProperties: (all) => [...new Map(all.flatMap((one) => one.rulesInProperties ?? []))],
  findings: mergeFindings,
  refuted: (all) => unionOf(all, ({ refuted }) => refuted),
};

/**
 * Merges the observations of several searches, and adds up their counts.
 * @param complete whether together they have searched everything within the bounds
 */
export function mergeObservations(all: Searches, complete: boolean): Merged {
  const peers = all.filter((search) => search.complete === complete);
  // `RULES` has exactly these keys, and each rule returns the type of its field.
  return mapValues(RULES, (rule) => rule(all, peers)) as Merged;
}

/** Adds what other searches of the same states have observed to a result, whose counts still describe only its own search. */
export const withObservationsOf = <Result extends Search>(
  result: Result,
  others: Searches,
): Result => ({
  ...result,
  ...mergeObservations([result, ...others], result.complete),
  actions: result.actions,
  limits: result.limits,
});

function mergeFindings(all: Searches, peers: Searches): readonly Finding[] {
  // A search that was stopped before its diagnostics has no evidence, and so no say.
  const voters = peers.filter((one) => one.complete || one.findings?.length || one.refuted?.length);
  // An unfinished search does not refute everything that it has seen to be false, so such searches must agree.
  const isUnanimous = (finding: Finding) =>
    voters.every(
      ({ complete, findings = [] }) =>
        complete || findings.some((other) => findingKey(other) === findingKey(finding)),
    );
  const agreed = new Set(confirmedFindings(voters).filter(isUnanimous));
  const { findings, refuted } = mergeEvidence(all);
  const kept = findings.filter((one) => CODES[one.code].needs === 'one scope' || agreed.has(one));
  return confirmedFindings([{ findings: kept, refuted }]);
}

function mergeCoverage(all: readonly Coverage[]): Coverage {
  const names = unionOf(all, ({ properties }) => Object.keys(properties));
  const hitsIn = (name: string) => unionOf(all, ({ properties }) => ownValue(properties, name));
  return {
    model: unionOf(all, ({ model }) => model),
    properties: Object.fromEntries(names.map((name) => [name, hitsIn(name)])),
  };
}

/** The distinct items of several sources, in the order of their first occurrence. */
export const unionOf = <Source, Item>(
  all: readonly Source[],
  itemsOf: (source: Source) => readonly Item[] | undefined,
): Item[] => [...new Set(all.flatMap((source) => itemsOf(source) ?? []))];
