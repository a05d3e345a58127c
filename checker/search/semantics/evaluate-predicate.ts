/** Evaluates a property's predicate on a state or a step in the reference semantics, and explains the result for a trace. */

import { ignoringErrors } from '../../language/errors.ts';
import type { Subject } from '../../language/model/subject.ts';
import { Because, because } from '../../language/property/because.ts';
import type { StepAtom } from '../../language/property/formula.ts';
import type {
  EachPair,
  EachProcess,
  EachStep,
  Predicate,
  ProcessStep,
  ProcessTrace,
  Property,
  Refinement,
  Verdict,
} from '../../language/property/property.ts';
import { canonicalJson } from '../../language/values/canonical.ts';
import { changesByField } from '../../language/values/describe-changes.ts';
import { resetsOf, withResets } from '../../language/values/describe-crash.ts';
import { checkInitialRefinement, checkStepRefinement } from './abstract-step.ts';
import { describeWaiting } from './deadlock-reason.ts';
import { formatReads } from './read-tracker.ts';
import { nameInReason, type StateView } from './state-view.ts';

export type { ProcessStep };

/** The input of a predicate: a state and, for predicates over steps, the step to it. */
export interface PredicateInput {
  readonly state: StateView;
  /** Whether the state is the initial state of the execution. */
  readonly isStart?: boolean;
  /** The previous state, if the step changed it. */
  readonly before?: StateView | undefined;
  /** The step, if it changed the local state of a process. */
  readonly step?: ProcessStep | undefined;
  /** The whole execution, if it is known. */
  readonly trace?: ProcessTrace;
}

/** Why a predicate does not hold, naming the processes; undefined if it does. */
export const findViolation = (predicate: Predicate, input: PredicateInput): string | undefined =>
  firstCase(predicate, input, false);

/** The first case in which a predicate is true, naming the processes; undefined if there is none. */
export const findWitness = (predicate: Predicate, input: PredicateInput): string | undefined =>
  firstCase(predicate, input, true);

/**
 * The process or pair that satisfies a per-process predicate, which the others need not satisfy. Undefined if the pair is the whole role.
 */
export function witnessingProcesses(
  { predicate }: Property<Subject>,
  input: PredicateInput,
): string | undefined {
  if (predicate.type === 'pair' && input.state.locals(predicate.role).length === 2)
    return undefined;
  for (const { label, verdict } of casesOf(predicate, input))
    if (verdict === true) return label || undefined;
  return undefined;
}

/** A process that does not satisfy a witness with `each`, which reads as if all must. */
export function processLeftOut(
  { predicate }: Property<Subject>,
  input: PredicateInput,
): string | undefined {
  if (predicate.type !== 'each' || predicate.isSome) return undefined;
  // The search itself stops at the first process that satisfies it.
  const cases = ignoringErrors(() => [...casesOf(predicate, input)]);
  return cases?.find(({ verdict }) => verdict !== true)?.label;
}

/** Whether a property's trace ends in a witness, not in a violation. */
export const isWitness = (kind: Property<Subject>['kind']): boolean =>
  kind === 'reachable' || kind === 'reachable-step';

/**
 * The last line of a property's trace: why it is violated, or the case in which its witness is true. Undefined if there is neither. For
 * deadlock freedom the caller must know that the state is a deadlock.
 */
export function reasonOf(
  { kind, predicate }: Pick<Property<Subject>, 'kind' | 'predicate'>,
  input: PredicateInput,
): string | undefined {
  if (isWitness(kind)) return findWitness(predicate, input);
  const reason = findViolation(predicate, input);
  return kind === 'deadlock-free' && reason !== undefined
    ? formatDeadlock(reason, describeWaiting(input.state))
    : reason;
}

/** @param waiting a description of what each process waits for; empty for a state-machine model, which has no faults either */
const formatDeadlock = (reason: string, waiting: readonly string[]): string =>
  [
    `deadlock: ${waiting.length === 0 ? 'no action is' : 'only faults are'} possible, and the state is not final: ${reason}`,
    ...waiting,
  ].join('; ');

/**
 * The parts of the state that a violated predicate read, if `reasonOf` returns the author's own reason. Otherwise undefined, because the
 * reason already lists them, or the predicate is built into Holds.
 */
export function formatViolatingState(
  { predicate }: Property<Subject>,
  input: PredicateInput,
): string | undefined {
  if (predicate.type === 'state' && predicate.isBuiltIn) return undefined;
  for (const result of casesOf(predicate, input))
    if (result.verdict !== true)
      return result.verdict instanceof Because ? result.detail || undefined : undefined;
  return undefined;
}

/** A predicate applied to one process, one pair or the whole state: the names of the processes, the state that it read, and the verdict. */
export interface PredicateCase {
  readonly label: string;
  /** The label with a mark on each process that is down. Absent if the label is empty. */
  readonly markedLabel?: string;
  readonly detail: string;
  readonly verdict: Verdict;
}

function firstCase(
  predicate: Predicate,
  input: PredicateInput,
  expected: boolean,
): string | undefined {
  for (const result of casesOf(predicate, input)) {
    const { verdict } = result;
    if ((verdict === true) !== expected) continue;
    const { label } = result;
    if (verdict instanceof Because)
      return label === '' ? verdict.reason : `${result.markedLabel}: ${verdict.reason}`;
    if (label !== '') return result.detail;
    return `the condition is ${expected} with ${result.detail}`;
  }
  return undefined;
}

/**
 * The cases of a predicate; none for a temporal formula. Most are evaluated lazily, so the caller can stop at the decisive
 * one.
 */
export function casesOf(predicate: Predicate, input: PredicateInput): Iterable<PredicateCase> {
  const { state, before, step } = input;
  switch (predicate.type) {
    case 'formula':
      return [];
    case 'refinement':
      return casesOfRefinement(predicate, input);
    case 'state':
      return [
        {
          label: '',
          // Lazy, because it evaluates the predicate again.
          get detail() {
            return formatReads(state, predicate.holds).join(', ');
          },
          verdict: withExplanation(
            predicate.holds(state.view, state.world),
            predicate,
            input.trace,
          ),
        },
      ];
    case 'transition':
      return before === undefined ? [] : [caseOfTransition(predicate.holds, before, state)];
    case 'each':
      return casesOfEach(predicate, state);
    case 'pair':
      return casesOfPairs(predicate, state);
    case 'step':
      return step?.role === predicate.role ? [caseOfStep(predicate, step, state)] : [];
  }
}

function casesOfRefinement(
  refinement: Refinement,
  { state, before, isStart = false }: PredicateInput,
): readonly PredicateCase[] {
  const reasons = [
    isStart ? checkInitialRefinement(refinement, state) : undefined,
    before === undefined ? undefined : checkStepRefinement(refinement, before, state),
  ];
  return reasons
    .filter((reason) => reason !== undefined)
    .map((reason) => ({ label: '', detail: '', verdict: because(reason) }));
}

const withExplanation = (
  verdict: Verdict,
  { explain }: Extract<Predicate, { readonly type: 'state' }>,
  execution: ProcessTrace | undefined,
): Verdict =>
  verdict === false && explain !== undefined && execution !== undefined
    ? new Because(explain(execution))
    : verdict;

function* casesOfEach({ role, holds }: EachProcess<Subject>, state: StateView) {
  const { locals, world } = state;
  for (const [self, local] of locals(role)) {
    yield {
      // The strings are computed lazily, because most cases need none.
      get label() {
        return `${self}`;
      },
      get markedLabel() {
        return nameInReason(state, self);
      },
      get detail() {
        return formatReads(state, (_, trackedWorld, track) =>
          holds(track(self, local), { self, world: trackedWorld }),
        ).join(', ');
      },
      verdict: holds(local, { self, world }),
    };
  }
}

function* casesOfPairs({ role, holds }: EachPair<Subject>, state: StateView) {
  const { locals, world } = state;
  for (const [first, firstLocal] of locals(role)) {
    for (const [second, secondLocal] of locals(role)) {
      if (first === second) continue;
      yield {
        get label() {
          return `${first} and ${second}`;
        },
        get markedLabel() {
          return `${nameInReason(state, first)} and ${nameInReason(state, second)}`;
        },
        get detail() {
          return formatReads(state, (_, trackedWorld, track) =>
            holds(track(first, firstLocal), track(second, secondLocal), {
              first,
              second,
              world: trackedWorld,
            }),
          ).join(' and ');
        },
        verdict: holds(firstLocal, secondLocal, { first, second, world }),
      };
    }
  }
}

function caseOfStep(
  { holds }: EachStep<Subject>,
  { self, kind, before, after, written }: ProcessStep,
  state: StateView,
): PredicateCase {
  return {
    label: `${self}`,
    // Lazy, because they are slow.
    get markedLabel() {
      return nameInReason(state, self);
    },
    get detail() {
      const [old, now] = [canonicalJson(before), canonicalJson(after)];
      const resets = kind === 'crash' ? resetsOf(old, now, written) : [];
      return `${this.markedLabel}: ${withResets(changesByField(old, now), resets).join(', ')}`;
    },
    verdict: holds(before, after, { self, kind }),
  };
}

/** The detail has the values that the predicate reads before and after the step: `served 3, then served 2`. */
const caseOfTransition = (holds: StepAtom['holds'], from: StateView, to: StateView) => ({
  label: '',
  get detail() {
    const before = formatReads(from, (view, world) => holds(view, to.view, world, to.world));
    const after = formatReads(to, (view, world) => holds(from.view, view, from.world, world));
    return `${before.join(', ')}, then ${after.join(', ')}`;
  },
  verdict: holds(from.view, to.view, from.world, to.world),
});
