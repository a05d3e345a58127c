/**
 * Evaluates the properties of a spec along the execution that matches a log, so that trace validation also finds violations in the real
 * system.
 */

import type { ProtocolInstance } from '../../language/model/instance.ts';
import { isLiveness } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { NO_FAULTS } from '../../language/spec/faults.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import { type PredicateInput, reasonOf } from '../../search/semantics/evaluate-predicate.ts';
import { historyAfter, initialStepsOfProcess } from '../../search/semantics/process-step.ts';
import { type ProtocolState, viewOfProtocolState } from '../../search/semantics/protocol-state.ts';
import type { StateView } from '../../search/semantics/state-view.ts';
import { type LogStep, nameOfStep } from './process-steps.ts';

type AnyProperty = Configuration['properties'][number];

/**
 * The work limit for evaluating properties. It is counted instead of timed, so that the result is deterministic. Properties compare the
 * parts of a state in pairs, so a state costs the square of its serialized length plus `BASE_LENGTH`. The limit suffices for 100,000 small
 * states.
 */
const MOST_WORK = 3e13;
const SHORT = 17_000;

/** The result for a property: the line where it is violated or reached, or why it cannot be checked. */
export type Finding =
  | { readonly line: number; readonly reason: string }
  | { readonly unchecked: string };

const RUNNING = { condition: 'up', timers: {}, ahead: 0, inbox: [] } as const;

/** Thrown when a property reads something that a log does not contain. */
class NotInLog extends Error {}

/** Follows the matching execution step by step, evaluates the properties in every state, and records which kinds of steps occur. */
export class Judged {
  readonly findings = new Map<string, Finding>();
  /** The kinds of steps that have happened, by the names of `actionNames`. */
  readonly seen = new Set<string>();
  /** The number of changes of the state. */
  changes = 0;
  /** How many of them were checked, counting from the first. */
  judged = 0;
  #work = 0;
  readonly #protocol: ProtocolInstance;
  readonly #open: Set<AnyProperty>;
  #state: ProtocolState;
  #view: StateView;

  constructor({ properties }: Configuration, protocol: ProtocolInstance) {
    this.#protocol = protocol;
    const isJudged = ({ kind }: AnyProperty) => !isLiveness(kind) && kind !== 'deadlock-free';
    this.#open = new Set(properties.filter(isJudged));
    for (const { name } of properties.filter((one) => !isJudged(one)))
      this.findings.set(name, { unchecked: 'a finite log cannot decide it' });
    const locals = protocol.processes.map((_, at) => initialStepsOfProcess(protocol, at)[0]!.next);
    this.#state = {
      processes: locals.map((local) => ({ local, ...RUNNING })),
      faults: NO_FAULTS,
      partition: null,
      history: protocol.history?.initial(locals),
    };
    this.#view = this.#viewed();
    this.#judge(0, { state: this.#view, isStart: true });
  }

  follow(one: LogStep): void {
    this.seen.add(nameOfStep(one));
    const { kind, at, line, before, after } = one;
    const condition = kind === 'crash' ? 'down' : 'up';
    const isSwitched = condition !== this.#state.processes[at]!.condition;
    if (before === after && !isSwitched) return;
    this.changes++;
    if (this.#work > MOST_WORK) return;
    this.judged++;
    if (this.#open.size === 0) return;
    const { id: self, roleName: role } = this.#protocol.processes[at]!;
    const step = { self, role, kind, before, after };
    const { processes, history: noted } = this.#state;
    const history = historyAfter(this.#protocol, noted, step);
    const changed = processes.with(at, { ...processes[at]!, local: after, condition });
    this.#state = { ...this.#state, processes: changed, history };
    this.#work += lengthOf(this.#state) ** 2;
    const old = this.#view;
    this.#view = this.#viewed();
    this.#judge(line, { state: this.#view, before: old, step });
  }

  #judge(line: number, moment: PredicateInput): void {
    for (const property of this.#open) {
      const finding = findingOf(property, line, moment);
      if (finding === undefined) continue;
      this.findings.set(property.name, finding);
      this.#open.delete(property);
    }
  }

  /**
   * The state as properties see it. Of the world around the processes, a log reveals only the history variable and which processes are up.
   */
  #viewed(): StateView {
    const { history } = this.#state;
    const get = (shown: object, name: string | symbol): unknown => {
      if (typeof name === 'symbol' || name in shown) return Reflect.get(shown, name);
      throw new NotInLog(`a log does not show ${name}`);
    };
    const view = viewOfProtocolState(this.#protocol, this.#state);
    const { isUp } = view.world;
    return { ...view, world: new Proxy({ history, isUp }, { get }) };
  }
}

const lengthOf = ({ processes, history }: ProtocolState): number =>
  [...processes.map(({ local }) => local), history].reduce<number>(
    (sum, one) => sum + canonicalKey(one).length,
    SHORT,
  );

function findingOf(
  property: AnyProperty,
  line: number,
  moment: PredicateInput,
): Finding | undefined {
  try {
    const reason = reasonOf(property, moment);
    return reason === undefined ? undefined : { line, reason };
  } catch (error) {
    if (error instanceof NotInLog) return { unchecked: error.message };
    throw error;
  }
}
