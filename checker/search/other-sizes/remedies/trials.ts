/** Tries changes to a spec in short searches, and decides whether a violation that they find is a bug of the spec as it was. */

import { NO_EXCEPTION } from '../../../language/model/built-in-properties.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { selectionOf } from '../../../language/spec/selection.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import { checkConfiguration, chooseSearch } from '../../check.ts';
import { violates } from '../../combined-result.ts';
import { isSymbolic } from '../../engine/kind-traits.ts';
import type { CheckResult, SearchLimits } from '../../engine/result.ts';
import { Deadline } from '../../limits/deadline.ts';
import { startStopwatch } from '../../limits/stopwatch.ts';
import { combineScopeResults } from '../../scope-results.ts';
import { findViolatedScope } from '../../violation-replay.ts';
import { runTrial, satisfiesAssumption, tryConfigure } from '../trial.ts';
import { type Change, settingsOf } from './changes.ts';

/** The limit on the time of all trials together. */
const MAX_SECONDS = 30;
/** A state of a symbolic search counts as this many ordinary ones, because it takes much longer. */
const SYMBOLIC_COST = 20;

export interface Trial {
  readonly changes: readonly Change[];
  readonly result: CheckResult;
  readonly violation?: TrialViolation;
}

interface TrialViolation {
  readonly property: string;
  /** The length of the counterexample. */
  readonly steps: number;
  /** Whether the counterexample replays without the changes. Otherwise they may have broken a correct design. */
  readonly isBug: boolean;
}

/** The limits of each trial in a round: its states, and its share of the time of all trials. */
export interface TrialRound {
  readonly states: number;
  readonly share: number;
}

/** A search that a limit or Ctrl-C has stopped. */
export interface UnfinishedSearch {
  readonly spec: Spec;
  readonly scope: Configuration;
  readonly result: CheckResult;
  readonly limits: SearchLimits;
}

/** The trials that follow an unfinished search. Their clock starts when this is created. */
export class Trials {
  readonly #search: UnfinishedSearch;
  readonly #signal: AbortSignal;
  readonly #elapsed = startStopwatch();
  readonly #budget: number;
  /** An entry has no trial if its changes do not apply. */
  readonly #tried = new Map<string, { trial: Trial | undefined; maxStates: number }>();

  constructor(search: UnfinishedSearch, signal: AbortSignal) {
    const { result, limits } = search;
    const allowed =
      result.stopped === 'interrupted' ? result.seconds : (limits.seconds ?? Infinity);
    this.#search = search;
    this.#signal = signal;
    this.#budget = Math.min(MAX_SECONDS, allowed / 4);
  }

  get all(): readonly Trial[] {
    return [...this.#tried.values()].flatMap(({ trial }) => trial ?? []);
  }

  /** Returns undefined if the changes are invalid, break the spec's `assume` or enlarge the system. */
  configure(changes: readonly Change[]): Configuration | undefined {
    const { spec, scope: original } = this.#search;
    if (changes.some(({ name, edit }) => edit && name in spec.parameters)) return undefined;
    const scope = tryConfigure(this.#modelWith(changes), this.#settingsWith(changes));
    // Fewer traitors, for example, mean more correct processes.
    return scope && scope.model.processes.length <= original.model.processes.length
      ? scope
      : undefined;
  }

  /** Whether the time is up, or a bug has been found. */
  get isOver(): boolean {
    const hasBug = this.all.some(({ violation }) => violation?.isBug);
    return hasBug || this.#secondsLeft <= 0 || this.#signal.aborted;
  }

  /** Returns undefined if the changes cannot be tried, or do not apply. An unfinished trial is repeated only with higher limits. */
  async run(changes: readonly Change[], round: TrialRound): Promise<Trial | undefined> {
    const hasTime = this.#secondsLeft > 0 && !this.#signal.aborted;
    const scope = changes.length > 0 && hasTime && this.configure(changes);
    if (!scope) return undefined;
    const { result, limits } = this.#search;
    const isCostly = isSymbolic({ kind: chooseSearch(scope).name }) && !isSymbolic(result);
    const states = Math.min(
      limits.states ?? Infinity,
      round.states / (isCostly ? SYMBOLIC_COST : 1),
    );
    const key = String(changes.map(({ name, value }) => `${name}=${value}`).sort());
    const earlier = this.#tried.get(key);
    if (earlier && !(earlier.trial?.result.stopped && earlier.maxStates < states))
      return earlier.trial;
    const seconds = Math.max(0, Math.min(this.#budget * round.share, this.#secondsLeft));
    const trial = await this.#check(changes, { ...limits, states, seconds });
    this.#tried.set(key, { trial, maxStates: states });
    return trial;
  }

  async #check(changes: readonly Change[], limits: SearchLimits): Promise<Trial | undefined> {
    const signal = this.#signal;
    const options = {
      strategy: 'bfs',
      seed: 1,
      symmetry: true,
      audit: false,
      signal,
      limits,
    } as const;
    // Other processes cannot load an edited spec.
    const context = { ...this.#modelWith(changes), runSearch: checkConfiguration, options };
    const outcome = await runTrial(context, this.#settingsWith(changes));
    if (outcome.end !== 'result') return undefined;
    const { configuration, result } = outcome;
    if (!changes.every((change) => applies(change, result))) return undefined;
    return violates(result) ? this.#explain(changes, configuration, result) : { changes, result };
  }

  /** Replays the violation of a trial with fewer changes. Returns undefined if it needs a change to the delivery of messages. */
  async #explain(changes: readonly Change[], scope: Configuration, result: CheckResult) {
    const deadline = new Deadline(this.#secondsLeft, this.#signal);
    const { traceOf } = await combineScopeResults([scope], [result], false, deadline);
    const [trace] = result.properties
      .filter(({ status }) => status === 'violated')
      .flatMap((property) => traceOf(property) ?? []);
    if (trace === undefined) return undefined;
    const replaysIn = async (other: Configuration | undefined) =>
      other !== undefined && (await findViolatedScope(trace, [other], deadline)) !== undefined;
    const isBug = await replaysIn(this.#search.scope);
    const others = changes.filter(({ changesDelivery }) => !changesDelivery);
    if (!isBug && others.length < changes.length && !(await replaysIn(this.configure(others))))
      return undefined;
    const violation = { property: trace.property.name, steps: trace.steps.length, isBug };
    return { changes, result, violation };
  }

  get #secondsLeft(): number {
    return this.#budget - this.#elapsed();
  }

  #modelWith(changes: readonly Change[]) {
    const { spec, result } = this.#search;
    return {
      ...selectionOf(result),
      spec: changes.reduce((before, { edit }) => edit?.apply(before) ?? before, spec),
      breaksAssumption: !satisfiesAssumption(spec, result.parameters),
    };
  }

  #settingsWith(changes: readonly Change[]) {
    const { parameters, scope, set } = this.#search.result;
    const lowered = settingsOf(changes);
    return { parameters: { ...parameters, ...lowered }, scope, set: { ...set, ...lowered } };
  }

  /** Whether a trial has shown that a change alone does not apply to the model. */
  hasRejected({ name, value }: Change): boolean {
    const entry = this.#tried.get(`${name}=${value}`);
    return entry !== undefined && entry.trial === undefined;
  }
}

/** An edit may itself be the cause of an exception. */
const applies = (change: Change, result: CheckResult): boolean =>
  !(change.edit && violates(result, NO_EXCEPTION)) && change.applies?.(result) !== false;

/** Whether a trial reached no limit, not even while it checked liveness, and found no violation. */
export const isFinished = ({ result, violation }: Trial): boolean =>
  result.complete && result.stopped === undefined && violation === undefined;

/** The actions, handlers and faults that a search has taken, and the witnesses that it has reached. */
export const behaviourOf = ({ actions, properties }: CheckResult): readonly string[] =>
  [
    ...actions.filter(({ taken }) => taken > 0),
    ...properties.filter(({ status }) => status === 'reached'),
  ].map(({ name }) => name);
