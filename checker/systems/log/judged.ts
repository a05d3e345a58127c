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
 * How much is judged, counted and not timed, so that each run says the same. Properties compare the parts of a state in pairs, so a state
 * counts as the square of its length as text, and at least as that of a short one. This is enough for 100,000 small states.
 */
const MOST_WORK = 3e13;
const SHORT = 17_000;

/** What is known of a property after a log: where it is violated or reached, or why it cannot be judged. */
export type Finding =
  | { readonly line: number; readonly reason: string }
  | { readonly unjudged: string };

const RUNNING = { condition: 'up', timers: {}, ahead: 0, inbox: [] } as const;

/** A property reads what a log does not show. */
class NotInLog extends Error {}

/** Follows the run that explains a log, judges the properties of its spec in every state, and notes what happens. */
export class Judged {
  readonly findings = new Map<string, Finding>();
  /** The kinds of steps that have happened, by the names of `actionNames`. */
  readonly seen = new Set<string>();
  /** The number of changes of the state. */
  changes = 0;
  /** How many of them are judged, from the first on. */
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
      this.findings.set(name, { unjudged: 'a finite log cannot decide it' });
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

  /** The state as properties see it. Of the world around the processes a log shows only what a history variable noted. */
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
    if (error instanceof NotInLog) return { unjudged: error.message };
    throw error;
  }
}
