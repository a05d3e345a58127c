/**
 * Executes the steps of a single process without the rest of the system. Trace validation uses this to follow a log, and `holds/core` to
 * run a process in a service.
 */

import { callNamed, ModelError } from '../../language/errors.ts';
import { Step, type TimerChange } from '../../language/model/effects.ts';
import { type InputProvider, withInput } from '../../language/model/input.ts';
import type { ProtocolInstance, StepKind } from '../../language/model/instance.ts';
import type { AnyContext } from '../../language/model/role.ts';
import type { Envelope } from '../../language/model/subject.ts';
import { unknownName } from '../../language/suggestions.ts';
import { isObject } from '../../language/validators.ts';
import { isPlain } from '../../language/values/canonical-key.ts';
import { mapParts } from '../../language/values/map-parts.ts';
import type { ProcessId } from '../../language/values/process-id.ts';
import { afterCrash } from '../../search/semantics/fault-transitions.ts';
import {
  afterTimerChanges,
  contextOf,
  initialStepsOfProcess,
  sentBy,
  stepsOf,
} from '../../search/semantics/process-step.ts';
import type { RunningTimers } from '../../search/semantics/protocol-state.ts';
import { initialTimers } from '../../search/semantics/protocol-system.ts';
import { nameOfAction } from '../../search/semantics/transition-text.ts';

/** A step of one process, with its cause and effects. */
export interface LogStep {
  readonly kind: StepKind;
  readonly at: number;
  /** The number of the log line that contains it. */
  readonly line: number;
  /** A logical time, greater than that of all steps on which it depends. */
  readonly turn: number;
  /** Its number among the steps of the process, from 1. */
  readonly number: number;
  /** An action or a timer. */
  readonly action?: string | undefined;
  readonly received?: Envelope | undefined;
  /** The step that sent the received message, without its own cause; undefined for an initial message. */
  readonly cause?: LogStep | undefined;
  readonly before: unknown;
  readonly after: unknown;
  readonly sent: readonly Envelope[];
  readonly timers: readonly TimerChange[];
}

/** The name under which steps of this kind are counted, see `actionNames`. */
export function nameOfStep({ kind, action, received }: LogStep): string {
  if (received !== undefined) return `receive ${received.message.kind}`;
  if (action === undefined) return kind;
  return kind === 'timer' ? `timer ${action}` : nameOfAction(action);
}

type Cause = Pick<LogStep, 'kind' | 'line' | 'action' | 'received' | 'cause'>;

/** A state in which a process may be, and the steps to it since its last line. */
export interface Reached {
  readonly at: number;
  readonly local: unknown;
  readonly timers: RunningTimers;
  readonly steps: readonly LogStep[];
  /** The total number of steps that lead to it. */
  readonly taken: number;
}

/** Runs a speculative step. A function of the model may throw for a state and a message that never meet in an execution. */
export function stepsOrNone(step: () => readonly Reached[]): readonly Reached[] {
  try {
    return step();
  } catch {
    return [];
  }
}

/** The transition functions of single processes, which are much faster than steps of the global state. */
export class ProcessSteps {
  readonly #protocol: ProtocolInstance;
  readonly #ids: ReadonlyMap<string, ProcessId>;
  #turn = 0;

  /** @throws ModelError if a process can read a clock */
  constructor(protocol: ProtocolInstance) {
    const timed = protocol.processes.find(({ role }) => role.clock !== undefined);
    if (timed !== undefined)
      throw new ModelError(
        `${protocol.name}: role ${timed.roleName} has a clock, but a log does not record clock readings. Trace validation supports only models without clocks.`,
      );
    this.#protocol = protocol;
    const ids = [...protocol.processes.map(({ id }) => id), ...protocol.symmetricValues.flat()];
    this.#ids = new Map(ids.map((id) => [String(id), id]));
  }

  /** @throws ModelError if there is no such process */
  readonly idOf = (name: string): ProcessId => {
    const id = this.#ids.get(name);
    if (id === undefined) throw new ModelError(unknownName('process', name, [...this.#ids.keys()]));
    return id;
  };

  /** The initial states of a process, with the messages that each sends. */
  starts(at: number): readonly (Reached & { readonly sent: readonly Envelope[] })[] {
    const process = this.#protocol.processes[at]!;
    return initialStepsOfProcess(this.#protocol, at).map((start) => ({
      at,
      local: start.next,
      timers: afterTimerChanges(initialTimers(process.role.initialTimers), start.timers),
      steps: [],
      taken: 0,
      sent: sentBy(this.#protocol, process, start),
    }));
  }

  /** The names of the actions of a process, without its timers. */
  actionsOf(at: number): readonly string[] {
    return Object.keys(this.#protocol.processes[at]!.role.actions ?? {});
  }

  /** The names of its actions and timers. */
  namesOf(at: number): readonly string[] {
    const { actions, timers } = this.#protocol.processes[at]!.role;
    return Object.keys({ ...actions, ...timers });
  }

  /**
   * @param name an action, or a timer that is running
   * @param getInput the action's external input, with processes as `{ '#id': 'node-2' }`. Default: any of the values in the model
   * @throws ModelError if the role has no such action or timer
   */
  act(from: Reached, name: string, line: number, given?: InputProvider): readonly Reached[] {
    const { role, roleName } = this.#protocol.processes[from.at]!;
    const { actions = {}, timers = {} } = role;
    if (Object.hasOwn(actions, name))
      return this.#run(from, { kind: 'act', line, action: name }, (context) =>
        withInput(given && (() => this.#withIds(given())), () =>
          actions[name]?.(from.local, context),
        ),
      );
    if (!Object.hasOwn(timers, name))
      throw new ModelError(
        unknownName(`action of ${roleName}`, name, Object.keys({ ...actions, ...timers })),
      );
    const { [name]: left, ...others } = from.timers;
    if (left === undefined) return [];
    const cause: Cause = { kind: 'timer', line, action: name };
    return this.#runOrStay({ ...from, timers: others }, cause, (context) =>
      timers[name]?.(from.local, context),
    );
  }

  /** @param sentIn the step that sent the message */
  receive(from: Reached, received: Envelope, by: LogStep | undefined, line: number) {
    const { on = {} } = this.#protocol.processes[from.at]!.role;
    const message = { ...received.message, from: received.from };
    const cause = by && { ...by, cause: undefined };
    return this.#runOrStay(from, { kind: 'deliver', line, received, cause }, (context) =>
      on[message.kind]?.(from.local, message, context),
    );
  }

  /** The states after a restart. The log does not contain the crash, which happened at some time since the last line of the process. */
  restart(from: Reached, line: number): readonly Reached[] {
    const role = this.#protocol.processes[from.at]!.role;
    const { durable = [], durableTimers = [], timers = {}, recover } = role;
    // This includes timers that are not known to be running.
    const stopped = Object.keys(timers)
      .filter((timer) => !durableTimers.includes(timer))
      .map((timer) => ({ timer, ticks: null }));
    return initialStepsOfProcess(this.#protocol, from.at).flatMap(({ next }) => {
      const local = afterCrash(from.local, next, durable);
      const down = this.#after(from, { kind: 'crash', line }, new Step(local, [], stopped));
      return this.#runOrStay(down, { kind: 'restart', line }, (context) =>
        recover?.(local, context),
      );
    });
  }

  /** Copies external input, since states freeze their contents, and resolves the ids in it. */
  readonly #withIds = (given: unknown): unknown => {
    const isData = isObject(given) && (Array.isArray(given) || isPlain(given));
    if (!isData) return structuredClone(given);
    const id: unknown = Reflect.get(given, '#id');
    return id === undefined ? mapParts(given, this.#withIds) : this.idOf(String(id));
  };

  /** The states after a function of the process has run. */
  #run(from: Reached, cause: Cause, run: (context: AnyContext) => unknown): readonly Reached[] {
    const process = this.#protocol.processes[from.at]!;
    const returned = callNamed(
      () => `${process.id}: ${cause.action ?? cause.received?.message.kind ?? cause.kind}`,
      () => run(contextOf(this.#protocol, from.at, from)),
    );
    return stepsOf({ protocol: this.#protocol, process }, returned).map((step) =>
      this.#after(from, cause, step),
    );
  }

  /** Like `#run`, but if the function returns no step, the process stays as it is. */
  #runOrStay(from: Reached, cause: Cause, run: (context: AnyContext) => unknown) {
    const next = this.#run(from, cause, run);
    return next.length > 0 ? next : [this.#after(from, cause, new Step(from.local, []))];
  }

  #after(from: Reached, cause: Cause, step: Step<unknown>): Reached {
    const { at, local, timers, steps } = from;
    const { kind, line, action, received, cause: by } = cause;
    const sent = sentBy(this.#protocol, this.#protocol.processes[at]!, step);
    const [turn, number] = [++this.#turn, from.taken + 1];
    const [before, after] = [local, step.next];
    return {
      at,
      local: after,
      timers: step.timers.length > 0 ? afterTimerChanges(timers, step.timers) : timers,
      steps: [
        ...steps,
        {
          kind,
          at,
          line,
          turn,
          number,
          action,
          received,
          cause: by,
          before,
          after,
          sent,
          timers: step.timers,
        },
      ],
      taken: number,
    };
  }
}
