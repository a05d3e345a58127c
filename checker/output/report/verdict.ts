/**
 * Determines the verdict that reports show, and writes the paragraphs that explain it: what failed, why a search stopped, and what to try.
 */

import { addTo } from '../../language/collections.ts';
import type { FindingCode } from '../../language/findings/codes.ts';
import { formatFrame } from '../../language/findings/source-location.ts';
import { NO_EXCEPTION } from '../../language/model/built-in-properties.ts';
import { FAULTS } from '../../language/spec/faults.ts';
import { joinNames } from '../../language/values/format.ts';
import { describePruningBounds } from '../../search/combined-result.ts';
import { warningsOf } from '../../search/engine/diagnostic.ts';
import { isSymbolic } from '../../search/engine/kind-traits.ts';
import { isNearlyDone } from '../../search/engine/nearly-done.ts';
import type { CheckResult, PropertyResult, Stop } from '../../search/engine/result.ts';
import { isWitness } from '../../search/semantics/evaluate-predicate.ts';
import { describeLength, reasonSummary } from '../../search/trace/phrases.ts';
import { storyOf } from '../render/adversary-story.ts';
import type { Colours } from './colours.ts';
import { manualPage, shellQuote } from './command-line.ts';
import { alertOf } from './diagnostics.ts';
import { budgetAdvice, staysPartitioned } from './fault-advice.ts';
import { count, pluralise } from './numbers.ts';
import {
  type CheckReport,
  caveatsOf,
  declaredLimitText,
  exceedsDeclaredLimit,
  expectationOf,
  failureToShow,
  isFailed,
  isUntested,
  MISSED_BY_ENGINE,
  missingWitnesses,
  progressNotes,
  selectionNotes,
  shorteningOf,
  titleOf,
  unitOf,
} from './outcome.ts';
import { anyNetworkRemarks, searchesOf } from './scopes-section.ts';
import { byzantineAdvice, traitorAssumptions } from './summary/traitors.ts';

export const VERDICT_LABELS = {
  holds: 'HOLDS',
  violated: 'VIOLATED',
  inconclusive: 'INCONCLUSIVE',
  untested: 'UNTESTED',
} as const;

/** The verdict to display. It is UNTESTED if no property is violated, but a witness is unreachable or a warning shows a vacuous pass. */
export const verdictOf = (report: CheckReport): keyof typeof VERDICT_LABELS =>
  report.result.outcome === 'holds' &&
  (isUntested(report.result) || (missingWitnesses(report).length > 0 && !isSingleScope(report)))
    ? 'untested'
    : report.result.outcome;

/** Whether the user selected a single scope, which need not reach the witnesses that other scopes reach. */
const isSingleScope = ({ result, hasDeclaredSettings }: CheckReport): boolean =>
  result.scope !== undefined && !hasDeclaredSettings;

export const colourOf = (verdict: keyof typeof VERDICT_LABELS, ansi: Colours): Colours['green'] =>
  ({
    holds: ansi.green,
    violated: ansi.red,
    inconclusive: ansi.yellow,
    untested: ansi.yellow,
  })[verdict];

/**
 * The paragraphs that explain the verdict. They say that properties hold only after a complete search.
 * @param isTraceShown whether the report also prints the counterexamples with their reasons
 * @param hasHeadline whether a headline already says that a pass holds within its bounds
 */
export const explainVerdict = (
  report: CheckReport,
  isTraceShown = false,
  hasHeadline = false,
): readonly string[] => [
  ...explainOutcome(report, isTraceShown, hasHeadline),
  ...selectionNotes(report),
];

function explainOutcome(
  report: CheckReport,
  isTraceShown: boolean,
  hasHeadline: boolean,
): readonly string[] {
  switch (report.result.outcome) {
    case 'holds':
      return [
        ...explainPass(report, hasHeadline),
        ...explainFailures(report, isTraceShown),
        ...unexpectedResult(report),
      ];
    case 'violated':
      return [
        ...explainFailures(report, isTraceShown),
        ...budgetAdvice(report),
        ...(report.isChangeUnused ? [UNUSED_CHANGE] : []),
        ...unexpectedResult(report),
        ...unfinishedRemark(report),
        ...remedyRemarks(report),
        ...explainUndecided(report),
      ];
    case 'inconclusive':
      if (report.result.complete && report.result.stopped === undefined)
        return [
          ...explainFailures(report, isTraceShown),
          ...anyNetworkRemarks(report),
          ...explainUndecided(report),
          ...prunedAdvice(report),
        ];
      if (report.result.stopped === 'continuations exhausted')
        return [
          `${explainStop(report)} No violation was found, but executions that begin differently were not checked.`,
          ...explainUndecided(report),
        ];
      return explainUnfinished(report);
  }
}

/** Says where a limit stopped a search that found no violation, and what to do about it. */
function explainUnfinished(report: CheckReport): readonly string[] {
  const { result, guidedOptions } = report;
  const search = searchesOf(result).at(-1) ?? result;
  if (isLivenessCutOff(search))
    return [
      `Every state was explored, but ${limitName(search)} ended the liveness check. No violation was found.`,
      ...remedyRemarks(report),
    ];
  if (result.isUnchecked) return [`${explainStop(report)} No violation was found.`];
  const stop = `${explainStop(report)} No violation was found, but the unexplored ${unitOf(result)}s may contain one.`;
  if (isNearlyDone(search))
    return [
      stop,
      'The new states were falling, so the search is probably nearly done: raise the limit.',
      ...anyNetworkRemarks(report),
    ];
  return [
    stop,
    ...progressNotes(result),
    ...anyNetworkRemarks(report),
    ...byzantineAdvice(report),
    ...remedyRemarks(report),
    ...(guidedOptions ? [`To look for bugs that lie deeper, try ${guidedOptions}.`] : []),
  ];
}

/** An engine reports a frontier only if it was stopped, and after the last state it has only liveness left to check. */
const isLivenessCutOff = ({ complete, isUnchecked, frontier }: CheckResult): boolean =>
  (complete || isUnchecked === true) && frontier !== undefined;

function limitName({ stopped, heapLimit }: CheckResult): string {
  if (stopped === 'time') return 'the time limit (--max-seconds)';
  if (stopped === 'memory' && heapLimit !== undefined)
    return `the JavaScript heap's limit of ${count(heapLimit)} MB (NODE_OPTIONS=--max-old-space-size)`;
  return stopped === 'memory' ? 'the memory limit (--memory)' : 'the interruption';
}

const remedyRemarks = ({ result, remedies = [] }: CheckReport): readonly string[] =>
  result.parts
    ? [...remedies, `To reduce the state space, see ${manualPage('how-to/state-space-explosion')}.`]
    : [];

/** The end of the headline if there are warnings: `with 2 warnings`. */
export function warningCountText({ result }: CheckReport): readonly string[] {
  const { length } = warningsOf(result);
  return length === 0 ? [] : [`with ${pluralise(length, 'warning')}`];
}

/** Remarks for the headline: how many witnesses are missing, and whether a variant violates what it must. */
export function headlineRemarks(report: CheckReport): readonly string[] {
  const expectation = expectationOf(report);
  const isUnexpected =
    expectation === 'another violated' ||
    expectation === 'not violated' ||
    exceedsDeclaredLimit(report);
  return [
    ...witnessRemarks(report),
    ...weakPassRemarks(report.result),
    ...alertRemarks(report.result),
    ...(report.result.prefix !== undefined && expectation === 'undecided'
      ? ['searched only from the end of the trace']
      : []),
    ...(report.uncheckedProperties?.length && report.result.outcome === 'holds'
      ? ['selected properties only']
      : []),
    ...(failureToShow(report)?.unconfirmed ? ['not confirmed'] : []),
    ...(expectation === 'as expected' ? ['as expected'] : isUnexpected ? ['NOT as expected'] : []),
    ...(expectation === 'original fails'
      ? [`the original model ${report.originalThrows ? 'throws' : 'violates it too'}`]
      : []),
  ];
}

const alertRemarks = (result: CheckResult): readonly string[] =>
  result.outcome === 'holds'
    ? [...new Set(result.diagnostics?.flatMap((one) => alertOf(one, result) ?? []))]
    : [];

/** The warnings that leave a pass with no meaning, which a reader of the verdict alone must not miss. */
function weakPassRemarks(result: CheckResult): readonly string[] {
  if (result.outcome !== 'holds') return [];
  const subjectsOf = (code: FindingCode) =>
    warningsOf(result).flatMap((warning) => (warning.code === code ? warning.subject : []));
  const { length: missed } = subjectsOf('variant-not-caught');
  const untaken = subjectsOf('action-never-taken');
  const areIdle = (steps: CheckResult['actions']) =>
    steps.length > 0 && steps.every(({ name }) => untaken.includes(name));
  const handlers = result.actions.filter(({ name }) => name.startsWith('receive '));
  // With `ignored: 'kept'`, a handler can run without a step.
  const isUnhandled = areIdle(handlers) && subjectsOf('handler-without-effect').length === 0;
  return [
    ...(isUnhandled ? ['no handler ever ran'] : []),
    ...(!isUnhandled && areIdle(result.actions) ? ['no step was ever taken'] : []),
    ...(missed > 0
      ? [`${pluralise(missed, 'planted bug was', 'planted bugs were')} not caught`]
      : []),
  ];
}

/** Before "as expected", only the witness that the variant must miss is mentioned, because no other is expected to be missing. */
function witnessRemarks(report: CheckReport): readonly string[] {
  const missing = missingWitnesses(report).map(({ name }) => name);
  if (expectationOf(report) === 'as expected')
    return missing.flatMap((name) => (name === report.violates ? `"${name}" is unreachable` : []));
  const where = isSingleScope(report) ? ' in this scope' : '';
  const witnesses = report.result.properties.filter(({ kind }) => isWitness(kind));
  const isNoneReached =
    witnesses.length > 0 && witnesses.every(({ status }) => status !== 'reached');
  if (isNoneReached && verdictOf(report) === 'holds') return [`no witness reached${where}`];
  const text = `${pluralise(missing.length, 'witness', 'witnesses')} not reached${where}`;
  return missing.length === 0 ? [] : [text];
}

function explainPass(report: CheckReport, hasHeadline: boolean): readonly string[] {
  const unit = isSymbolic(report.result) ? 'state' : unitOf(report.result);
  const subject = report.uncheckedProperties?.length ? 'selected property' : 'property';
  if (
    report.result.properties.length === 0 &&
    !report.uncheckedProperties?.length &&
    unit === 'state'
  )
    return [
      'Every state within these bounds was explored, but the spec has no properties. The check only shows that the model throws no exception.',
      ...warningAdvice(report),
    ];
  const claim = hasHeadline ? '' : `No execution within these bounds violates a ${subject}.`;
  return [
    ...[`${claim}${modelBoundsText(report.result)}`.trim()].filter(Boolean),
    ...caveatsOf(report.result),
    ...anyNetworkRemarks(report),
    ...traitorAssumptions(report),
    ...warningAdvice(report),
    ...(report.hasTimeBudget ? ['This verdict does not cover larger configurations.'] : []),
  ];
}

function warningAdvice({ result, isStrict }: CheckReport): readonly string[] {
  if (warningsOf(result).length === 0) return [];
  const effect = isStrict
    ? 'With --strict, a warning fails the check.'
    : 'Read the warnings above before you trust this.';
  if (weakPassRemarks(result).length > 0) return [effect];
  return [
    `${effect} If one is harmless, add its key to the spec: accept: { 'CODE: SUBJECT': 'the reason' }.`,
  ];
}

/** A sentence on the executions that lie within the model's built-in bounds, if these pruned anything. */
function modelBoundsText(result: CheckResult): string {
  const descriptions = describePruningBounds(result);
  return descriptions.length === 0 ? '' : ` The search covered ${joinNames(descriptions)}.`;
}

/** Describes the failed properties. The one with the counterexample comes first. */
function explainFailures(report: CheckReport, isTraceShown: boolean): readonly string[] {
  const mainFailure = failureToShow(report);
  const outOfScope = isSingleScope(report) ? missingWitnesses(report) : [];
  const all = report.result.properties.filter(
    (property) => isFailed(property) && !outOfScope.includes(property),
  );
  const isTypeError = all.some(({ reason }) => reason?.includes('failed: TypeError: '));
  return [
    ...all
      .sort((a, b) => Number(b === mainFailure) - Number(a === mainFailure))
      .flatMap((property) => {
        if (!isTraceShown || !property.path || property.unconfirmed)
          return failureText(property, report);
        if (property === mainFailure) return failureSummary(property, report);
        const isShown =
          report.showsAllViolations ||
          JSON.stringify(property.path) === JSON.stringify(mainFailure?.path);
        return isShown
          ? failureText(property, report)
          : `"${property.name}" also fails, in another execution (--keep-going shows it).`;
      }),
    ...(outOfScope.length > 0 ? [notInScopeText(outOfScope, report)] : []),
    ...(isTypeError ? [NOT_TYPE_CHECKED] : []),
  ];
}

/** One sentence on all witnesses that the chosen scope does not reach. */
function notInScopeText(
  witnesses: readonly PropertyResult[],
  { result, isBrief }: CheckReport,
): string {
  if (isBrief && witnesses.length > 1)
    return `Other scopes or settings may reach the ${witnesses.length} missing witnesses (--details).`;
  const [are, them] = witnesses.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const names = joinNames(witnesses.map(({ name }) => `"${name}"`));
  return `${names} ${are} not reached in scope '${result.scope}'. Other scopes or settings may reach ${them}.`;
}

const NOT_TYPE_CHECKED =
  'Holds does not type-check models. The compiler may find the bug: npx --yes -p typescript tsc --noEmit';

/** Summarises a counterexample whose reason is printed separately, and adds the facts that the reason omits. */
function failureSummary(property: PropertyResult, report: CheckReport): readonly string[] {
  const { name, state, path } = property;
  // The history variable only repeats the steps, which the author's reason has summed up.
  const readsOnlyHistory = report
    .traceOf(property)
    ?.property.reads?.every((read) => read.split('.')[0] === 'history');
  const label = titleOf(property, report) === name ? '' : ` (${report.labels?.[name]})`;
  return [
    `"${name}"${label} fails ${path?.loop === undefined ? '' : 'in '}${traceLengthText(property, report)}.`,
    ...(state === undefined || readsOnlyHistory
      ? []
      : [`In the last state: ${reasonSummary(state)}.`]),
    ...[fairnessAdvice(property, report).trim()].filter(Boolean),
  ];
}

const endsInStuttering = ({ path }: PropertyResult): boolean =>
  path !== undefined && path.loop === path.steps.length;

/** The length of a counterexample: `after 5 steps (a shortest counterexample)`, or `an infinite fair execution (…)`. */
function traceLengthText(property: PropertyResult, report: CheckReport): string {
  const { result } = report;
  const trace = result.traitors === undefined ? undefined : report.traceOf(property);
  if (trace)
    return `after ${pluralise(storyOf(trace).steps.length, 'step')} (may not be the shortest)`;
  const { steps = [], loop } = property.path ?? {};
  return loop === undefined
    ? `after ${pluralise(steps.length, 'step')}${lengthRemark(property, result)}`
    : `an infinite fair execution (${describeLength(steps.length, loop)}${shorteningRemark(property, result, (text) => `; ${text}`)})`;
}

/** Why a property has failed, in a sentence. */
export function failureText(property: PropertyResult, report: CheckReport): string {
  if (property.status === 'unreachable' && isSingleScope(report))
    return notInScopeText([property], report);
  if (property.status === 'unreachable')
    return `"${property.name}" is unreachable within these bounds, so the other properties may hold only vacuously.`;
  const length = property.path?.steps.length ?? 0;
  if (property.unconfirmed)
    return `The search found a violation of "${property.name}" after ${pluralise(length, 'step')}, but was stopped before a replay confirmed it.`;
  if (property.path?.loop !== undefined)
    return `"${property.name}" is violated by ${traceLengthText(property, report)}: ${property.reason}.${fairnessAdvice(property, report)}`;
  // The author's reason may leave out the state.
  const state = property.state === undefined ? '' : reasonSummary(property.state);
  return `"${property.name}" is violated ${traceLengthText(property, report)}${state && `, with ${state}`}${reasonText(property)}`;
}

function lengthRemark(property: PropertyResult, result: CheckResult): string {
  const { prefix, steps = [] } = property.path ?? {};
  if (property.foundByAudit) return '';
  if (prefix === undefined)
    return isShortest(result) && !property.foundByHunt
      ? ' (a shortest counterexample)'
      : shorteningRemark(property, result);
  return prefix === steps.length
    ? ', within the trace that the search was to continue'
    : `, of which ${count(prefix)} come${prefix === 1 ? 's' : ''} from the trace${shorteningRemark(property, result)}`;
}

/** A remark on the length of a trace that a strategy other than breadth-first search has found. */
function shorteningRemark(
  property: PropertyResult,
  result: CheckResult,
  format = (text: string) => ` (${text})`,
): string {
  const { mayNotBeShortest, shortenedFrom } = shorteningOf(property, result);
  if (!mayNotBeShortest) return '';
  const from = shortenedFrom === undefined ? '' : `shortened from ${count(shortenedFrom)}, but `;
  return format(`${from}may not be the shortest`);
}

/** Only a breadth-first search of ordinary states finds a shortest counterexample. */
const isShortest = (result: CheckResult): boolean =>
  result.strategy === 'bfs' && unitOf(result) === 'state';

/** The end of a sentence about a violation: its reason, and where an exception was thrown. */
function reasonText({ reason, stack: [frame] = [] }: PropertyResult): string {
  if (reason === undefined) return '.';
  const location = frame === undefined ? '' : ` It was thrown ${formatFrame(frame)}.`;
  return `: ${reasonSummary(reason).replace(/\.?$/, '.')}${location}`;
}

function fairnessAdvice(property: PropertyResult, report: CheckReport): string {
  if (staysPartitioned(property) && !property.isGoalUnreachable)
    return " The partition never heals. To assume that it does, add weak('heal') to the property's fairness.";
  return endsInStuttering(property) ? explainStuttering(property, report) : '';
}

/** Explains an execution that stutters forever. Unless it is deadlocked (`isStuck`), the property cannot already assume `weak(anyStep)`. */
function explainStuttering(
  { isStuck, isGoalUnreachable }: PropertyResult,
  { result }: CheckReport,
): string {
  // That finding already explains why a task cannot continue.
  if (result.diagnostics?.some(({ code }) => code === 'task-waits-forever')) return '';
  if (isGoalUnreachable)
    return ' From there, no steps without a fault or a restart can satisfy the property, so more fairness would not help.';
  return isStuck
    ? ' No step that changes the state is enabled there, so more fairness would not help.'
    : ' Actions without a fairness assumption may never happen. To assume that the system keeps taking steps, add { fairness: weak(anyStep) } to the property.';
}

/** The liveness properties that the bounds leave undecided: one sentence for all with the same reason. */
function explainUndecided({ result }: CheckReport): readonly string[] {
  const names = new Map<string, string[]>();
  for (const { name, status, reason, scope, isSkipped } of result.properties) {
    if (status !== 'undecided' || isSkipped || reason === undefined) continue;
    const reasonPhrase = `undecided within the bounds${scope === undefined ? '' : ` of scope '${scope}'`}: ${reason}.`;
    addTo(names, reasonPhrase, `"${name}"`);
  }
  return Array.from(
    names,
    ([reasonPhrase, all]) => `${joinNames(all)} ${all.length === 1 ? 'is' : 'are'} ${reasonPhrase}`,
  );
}

/** Advice for a liveness property that is undecided because a bound prunes an execution. */
function prunedAdvice({ pruned, isPrunedMissing, result }: CheckReport): readonly string[] {
  if (isPrunedMissing)
    return [
      'No such execution is shown, because the search for one reached its limit.',
      ...(result.rising ? [] : [livelockAdvice('an execution can continue forever')]),
    ];
  if (pruned === undefined) return [];
  const { trace, bound, isShortest } = pruned;
  const kinds = new Set<string>(trace.steps.map(({ transition }) => transition.kind));
  const faults = FAULTS.filter((fault) => fault !== 'restart' && kinds.has(fault));
  const noFaults = faults.map((fault) => `${fault}=0`).join();
  return [
    `The trace shows ${isShortest ? 'a shortest' : 'one'} such execution. If a few more steps would settle the property, raise the bound: --set ${bound.label}=${bound.limit + 1}.`,
    bound.measure.type === 'range' && !bound.measure.fromFirst
      ? spreadAdvice(bound.measure.family, pruned.crashedLaggard)
      : livelockAdvice('it can continue like this forever'),
    ...(noFaults
      ? [`To rule out this execution, leave out its faults (--set ${shellQuote(noFaults)}).`]
      : []),
  ];
}

/** Explains why rising numbers, which the model already has, show no cycle. */
function spreadAdvice(family: string, crashed: string | undefined): string {
  const holder = crashed === undefined ? 'Part of the state' : `The crashed process ${crashed}`;
  return `${holder} keeps an old ${family} while the others rise, so their distance grows and no state repeats. If the trace can continue like this forever, it may be a livelock that no bound is large enough to show.`;
}

export const livelockAdvice = (condition: string): string =>
  `If ${condition}, this may be a livelock, and no bound is large enough to show it. Declare a growing counter with rising(), so that Holds can find the cycle: see "Liveness when terms grow" in ${manualPage('how-to/state-space-explosion')}.`;

/** A remark on the counterexample of a variant whose change plays no part in it. */
const UNUSED_CHANGE =
  'In every step of this trace, the replaced rules returned the same values as the original ones.';

export const ORIGINAL_UNVERIFIED =
  'The original model was only partly searched, so it may fail in the same way. To verify it, check the spec without --variant, and give any settings of the variant to --set.';

function unexpectedResult(report: CheckReport): readonly string[] {
  const expected = `The variant ${report.result.variant} must violate "${report.violates}"`;
  const ruleCall = report.result.diagnostics?.find(({ code }) => code === 'rule-in-property');
  switch (expectationOf(report)) {
    case 'another violated':
      return [`${expected}, but only other violations were found.`];
    case 'not violated':
      if (ruleCall) return [`${expected}, but it does not. ${ruleCall.message}`];
      return [`${expected}, but within these bounds it does not.`];
    case 'original fails':
      return [
        `The original model ${report.originalThrows ? 'throws an exception with these settings' : `also violates "${report.violates}"`}, so the variant does not show that its change matters.`,
      ];
    default:
      return report.controlStop ? [ORIGINAL_UNVERIFIED] : [];
  }
}

/** A sentence on the other properties, if a violation or a limit ended the search early. */
function unfinishedRemark(report: CheckReport): readonly string[] {
  const { complete, stopped, properties } = report.result;
  if (complete) return [];
  if (properties.some(({ foundByAudit }) => foundByAudit)) return [MISSED_BY_ENGINE];
  const hasUndecided = properties.some(
    ({ status, kind }) => status === 'undecided' && !isWitness(kind),
  );
  if (stopped !== undefined)
    return [`${explainStop(report)}${hasUndecided ? ' The other properties are undecided.' : ''}`];
  if (!hasUndecided || expectationOf(report) === 'as expected') return [];
  // With --keep-going, only an exception ends a search that has reached no limit.
  return properties.some(({ name }) => name === NO_EXCEPTION)
    ? ['The search cannot continue past an exception, so the other properties are undecided.']
    : [
        'The search stopped at this violation. To check the other properties too, add --keep-going.',
      ];
}

/** Says which `--disk` search ran out of memory, how much it needs, and how to resume it. */
function outOfMemoryText(
  { scope, scopes = [] }: CheckResult,
  { states, megabytes }: NonNullable<CheckResult['memoryNeeded']>,
): string {
  const stopped = scope ?? scopes.find(({ memoryNeeded }) => memoryNeeded !== undefined)?.scope;
  const where = stopped === undefined ? '' : ` of scope '${stopped}'`;
  return `The search${where} ran out of memory, because the model's values stay in memory even with --disk. It needs about ${count(megabytes)} MB. Repeat the command with --memory ${megabytes} to resume from the ${pluralise(states, 'state')} on disk.`;
}

/**
 * Why a search ended early, and which option extends it. `isUnchecked` means that it ended during the checks that follow the exploration.
 */
function explainStop(report: CheckReport): string {
  const { result, limits, seed, hasTimeBudget, declaredLimit } = report;
  if (declaredLimit !== undefined && exceedsDeclaredLimit(report))
    return declaredLimitText(declaredLimit, unitOf(result));
  if (result.stopped === 'memory' && result.heapLimit !== undefined)
    return `The search ran out of memory: the JavaScript heap, which stores the model's values, is limited to ${count(result.heapLimit)} MB. To double that, set NODE_OPTIONS=--max-old-space-size=${2 * result.heapLimit}.`;
  if (result.memoryNeeded !== undefined) return outOfMemoryText(result, result.memoryNeeded);
  if (result.isUnchecked)
    return `Every state was explored, but ${limitName(result)} cut off the checks that follow a search, such as those for purity.`;
  if (hasTimeBudget && result.stopped === 'time')
    return 'The search was stopped because it was not going to finish within the time budget (--for).';
  const reasons: Record<Stop, string> = {
    states: `The search stopped at the limit of ${pluralise(limits.states ?? result.states, unitOf(result))} (--max-states).`,
    depth: `The search stopped at the depth limit of ${pluralise(limits.depth ?? result.depth, 'step')} (--max-depth).`,
    time: `The search stopped at the time limit of ${pluralise(limits.seconds ?? result.seconds, 'second')} (--max-seconds).`,
    memory: `The search ran out of memory${limits.megabytes === undefined ? '' : ` (limit: ${count(limits.megabytes)} MB)`}. Raise the limit with --memory, or the JavaScript heap's with NODE_OPTIONS=--max-old-space-size.`,
    disk: 'The disk is full. Free some space and repeat the command to resume the search.',
    interrupted: 'The search was interrupted.',
    'partial search exhausted': 'Every state was visited, but by a search that skips some checks.',
    'continuations exhausted': 'Every state reachable from the end of the trace was explored.',
    'workers ended':
      'Every queue worker that took this search died before finishing it, most likely for lack of memory.',
    'random walks never end': `Random walks (seed ${seed}) only sample the state space.`,
  };
  return result.stopped === undefined ? 'The search is not complete.' : reasons[result.stopped];
}
