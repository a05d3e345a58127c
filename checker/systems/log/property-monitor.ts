/**
 * Evaluates the properties of a spec along the execution that matches a log, so that trace validation also finds violations in the real
 * system.
 */

import type { ProtocolInstance } from '../../language/model/instance.ts';
import { isLiveness } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { NO_FAULTS } from '../../language/spec/faults.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import {
  isWitness,
  type PredicateInput,
  reasonOf,
} from '../../search/semantics/evaluate-predicate.ts';
import { historyAfter, initialStepsOfProcess } from '../../search/semantics/process-step.ts';
import { type ProtocolState, viewOfProtocolState } from '../../search/semantics/protocol-state.ts';
import type { StateView } from '../../search/semantics/state-view.ts';
import { type LocalStep, stepKindName } from './process-steps.ts';

type AnyProperty = Configuration['properties'][number];

/**
 * The work limit for evaluating properties. It is counted instead of timed, so that the result is deterministic. Properties compare the
 * parts of a state in pairs, so a state costs the square of its serialized length plus `BASE_LENGTH`. The limit suffices for 100,000 small
 * states.
 */
const MAX_WORK = 3e13;
const BASE_LENGTH = 17_000;

/** The result for a property: the line where it is violated or reached, or why it cannot be checked. */
type PropertyResult =
  | { readonly line: number; readonly reason: string }
  | { readonly unchecked: string; readonly readsWorld?: true };

/** The first line at which a process may be in one of several local states. */
export interface Ambiguity {
  readonly line: number;
  readonly processIndex: number;
  /** Whether these are its initial states. The line is then the first of the log. */
  readonly isStart: boolean;
}

const RUNNING = { status: 'up', timers: {}, timeSkew: 0, inbox: [] } as const;

/** Thrown when a property reads something that a log does not contain. */
class NotInLog extends Error {}

/** Follows the matching execution step by step, evaluates the properties in every state, and records which kinds of steps occur. */
export class PropertyMonitor {
  readonly results = new Map<string, PropertyResult>();
  /** The kinds of steps that have happened, by the names of `actionNames`. */
  readonly stepKinds = new Set<string>();
  /** The number of changes of the state. */
  changes = 0;
  /** How many of them were checked, counting from the first. */
  checkedChanges = 0;
  /** Where the evaluation ended early, if a property was still undecided there. */
  stoppedAt: Ambiguity | undefined;
  /** The earliest line that was not followed, because it does not match. */
  mismatchLine: number | undefined;
  readonly #properties: readonly AnyProperty[];
  #work = 0;
  readonly #protocol: ProtocolInstance;
  readonly #undecided: Set<AnyProperty>;
  #state: ProtocolState;
  #view: StateView;

  constructor({ properties }: Configuration, protocol: ProtocolInstance) {
    this.#protocol = protocol;
    this.#properties = properties;
    const isCheckable = ({ kind }: AnyProperty) => !isLiveness(kind) && kind !== 'deadlock-free';
    this.#undecided = new Set(properties.filter(isCheckable));
    for (const { name } of properties.filter((property) => !isCheckable(property)))
      this.results.set(name, { unchecked: 'a finite log cannot decide it' });
    const locals = protocol.processes.map(
      (_, processIndex) => initialStepsOfProcess(protocol, processIndex)[0]!.next,
    );
    this.#state = {
      processes: locals.map((local) => ({ local, ...RUNNING })),
      faults: NO_FAULTS,
      partition: null,
      history: protocol.history?.initial(locals),
    };
    this.#view = this.#createView();
    this.#evaluate(0, { state: this.#view, isStart: true });
  }

  follow(localStep: LocalStep): void {
    this.stepKinds.add(stepKindName(localStep));
    const { kind, processIndex, line, before, after } = localStep;
    const status = kind === 'crash' ? 'down' : 'up';
    const hasNewStatus = status !== this.#state.processes[processIndex]!.status;
    if (this.stoppedAt !== undefined || (before === after && !hasNewStatus)) return;
    this.changes++;
    if (this.#work > MAX_WORK) return;
    this.checkedChanges++;
    if (this.#undecided.size === 0) return;
    const { id: self, roleName: role } = this.#protocol.processes[processIndex]!;
    const step = { self, role, kind, before, after };
    const { processes, history: previousHistory } = this.#state;
    const history = historyAfter(this.#protocol, previousHistory, step);
    const changed = { ...processes[processIndex]!, local: after, status } as const;
    this.#state = { ...this.#state, processes: processes.with(processIndex, changed), history };
    this.#work += weightedLength(this.#state) ** 2;
    const previousView = this.#view;
    this.#view = this.#createView();
    this.#evaluate(line, { state: this.#view, before: previousView, step });
  }

  /** Ends the evaluation, because the log does not determine the next state. */
  stop(ambiguity: Ambiguity, location: string): void {
    // The initial state was a guess, so a witness in it proves nothing.
    const guessed = this.#properties.filter(({ kind }) => ambiguity.isStart && isWitness(kind));
    for (const { name } of [...this.#undecided, ...guessed]) {
      this.stoppedAt ??= ambiguity;
      this.results.set(name, { unchecked: `stopped at ${location}` });
    }
    this.#undecided.clear();
  }

  /** Records that the execution lacks this line and those that depend on it, any of which may violate a property that has held so far. */
  stopAtMismatch(line: number, location: string): void {
    this.mismatchLine = line;
    for (const { name, kind } of this.#undecided)
      if (!isWitness(kind)) this.results.set(name, { unchecked: `undecided from ${location} on` });
  }

  #evaluate(line: number, input: PredicateInput): void {
    for (const property of this.#undecided) {
      const result = evaluateProperty(property, line, input);
      if (result === undefined) continue;
      this.results.set(property.name, result);
      this.#undecided.delete(property);
    }
  }

  /**
   * The state as properties see it. Of the world around the processes, a log reveals only the history variable and which processes are up.
   */
  #createView(): StateView {
    const { history } = this.#state;
    const get = (available: object, name: string | symbol): unknown => {
      if (typeof name === 'symbol' || name in available) return Reflect.get(available, name);
      throw new NotInLog(`a log does not show ${name}`);
    };
    const view = viewOfProtocolState(this.#protocol, this.#state);
    const { isUp } = view.world;
    return { ...view, world: new Proxy({ history, isUp }, { get }) };
  }
}

const weightedLength = ({ processes, history }: ProtocolState): number =>
  [...processes.map(({ local }) => local), history].reduce<number>(
    (sum, value) => sum + canonicalKey(value).length,
    BASE_LENGTH,
  );

function evaluateProperty(
  property: AnyProperty,
  line: number,
  input: PredicateInput,
): PropertyResult | undefined {
  try {
    const reason = reasonOf(property, input);
    return reason === undefined ? undefined : { line, reason };
  } catch (error) {
    if (error instanceof NotInLog) return { unchecked: error.message, readsWorld: true };
    throw error;
  }
}
