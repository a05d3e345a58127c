/** Implements `observe`, which adds a history (ghost) variable to a protocol. */

import { Map } from 'immutable';
import { fromKeys } from '../collections.ts';
import { ModelError } from '../errors.ts';
import {
  aFunction,
  aFunctionThatReturns,
  fields,
  optional,
  recordOf,
  validateArguments,
} from '../validators.ts';
import type { ProcessId } from '../values/process-id.ts';
import { definedBy } from '../values/wrappers.ts';
import type { HistoryVariable, ProtocolInstance, StepKind } from './instance.ts';
import { aModel } from './model.ts';
import type { Protocol } from './protocol.ts';
import type { Rules } from './rules.ts';

/** The initial local states: for each role, a map from process to local state. */
export type Initial<Locals> = {
  readonly [Name in keyof Locals]: Map<ProcessId, Locals[Name]>;
};

/**
 * A history variable: information about the execution so far that no process stores (Abadi and Lamport, "The
 * Existence of Refinement Mappings", section 5). Properties can read it; the protocol cannot.
 */
export interface HistoryDefinition<Locals, History, Event> {
  /** The initial history, or a function that computes it from the initial local states. */
  readonly initial: History | ((start: Initial<Locals>) => History);
  /** For each role, a function that returns the event that a step stands for, or undefined if the history does not change. */
  readonly note: {
    readonly [Name in keyof Locals]?: (
      before: Locals[Name],
      after: Locals[Name],
      self: ProcessId,
      kind: StepKind,
    ) => Event | undefined;
  };
  /** The history after an event. */
  readonly record: (history: History, event: Event) => History;
}

/**
 * Returns a protocol with a history variable of any immutable type.
 *
 * ```ts
 * observe(lockServer, {
 *   initial: List<ProcessId>(),
 *   note: { client: (_, after, self) => (after === 'inside' ? self : undefined) },
 *   record: (entered, client) => entered.push(client),
 * })
 * ```
 *
 * @param protocol a protocol without a history variable
 * @param history `initial` is the first value, or a function from the initial state to it. `note` has a function for each role of
 * interest, which returns the event of a step, or `undefined` if there is none. `record(history, event)` returns the next value.
 */
export function observe<Locals, Parameters, History, Event, R extends Rules>(
  protocol: Protocol<Locals, Parameters, undefined, R>,
  history: HistoryDefinition<Locals, History, Event>,
): Protocol<Locals, Parameters, History, R> {
  validateArguments('observe', ARGUMENTS, { protocol, history });
  return definedBy(addHistory(protocol, history), history);
}

/** Like `observe`, for a definition that the checker has made. */
export function addHistory<Locals, Parameters, History, Event, R extends Rules>(
  protocol: Protocol<Locals, Parameters, undefined, R>,
  history: HistoryDefinition<Locals, History, Event> & Pick<HistoryVariable, 'isMonotonic'>,
): Protocol<Locals, Parameters, History, R> {
  const { initial, note: observers, ...rest } = history;
  // A history is data, so a function can only be the one that computes it from this protocol's initial states.
  const initialFrom = initial as (start: unknown) => unknown;
  return withHistoryVariable(
    protocol,
    (instance) =>
      // An observer is called with states of its own role only, and `record` with events that an observer returned.
      ({
        ...rest,
        observers,
        initial: (locals: readonly unknown[]) =>
          typeof initial === 'function' ? initialFrom(groupByRole(instance, locals)) : initial,
      }) as unknown as HistoryVariable,
  );
}

/** Adds a history variable whose types are erased. */
export const withHistoryVariable = <Locals, Parameters, History, R extends Rules>(
  protocol: Protocol<Locals, Parameters, undefined, R>,
  variableOf: (instance: ProtocolInstance) => HistoryVariable,
): Protocol<Locals, Parameters, History, R> => ({
  name: protocol.name,
  kind: protocol.kind,
  parameters: protocol.parameters,
  rules: protocol.rules,
  instantiate: (values) => {
    const instance = protocol.instantiate(values);
    if (instance.history !== undefined)
      throw new ModelError(
        'the protocol already has a history variable, and a second observe, remember or calls would replace it. Combine them into one.',
      );
    return { ...instance, history: variableOf(instance) };
  },
});

const ARGUMENTS = {
  protocol: aModel('protocol'),
  history: fields({
    initial: () => undefined,
    note: recordOf(optional(aFunction)),
    record: aFunctionThatReturns('Return the next value of the history'),
  }),
};

const groupByRole = (
  { roles, processes }: ProtocolInstance,
  locals: readonly unknown[],
): Initial<Record<string, unknown>> =>
  fromKeys(Object.keys(roles), (role) =>
    Map(
      processes.flatMap(({ id, roleName }, index): [ProcessId, unknown][] =>
        roleName === role ? [[id, locals[index]]] : [],
      ),
    ),
  );
