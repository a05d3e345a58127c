/**
 * `logOf`: the user's mapping between the log of a real system and the steps of its model, on which trace validation (`holds log`) relies.
 */

import { ModelError } from '../../language/errors.ts';
import { parseJsonLine } from '../../language/exact-json.ts';
import type { Message } from '../../language/model/effects.ts';
import { aModel } from '../../language/model/model.ts';
import type { Stored } from '../../language/model/mutable/definition.ts';
import type { Protocol } from '../../language/model/protocol.ts';
import type { Rules } from '../../language/model/rules.ts';
import { isSpec, mapsLogToSpec } from '../../language/spec/exported-specs.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { SpecSettings } from '../../language/spec/variant.ts';
import {
  a,
  aFunction,
  aNumber,
  aString,
  either,
  fields,
  listOf,
  optional,
  recordOf,
  validateArguments,
} from '../../language/validators.ts';
import type { ProcessId } from '../../language/values/process-id.ts';

/**
 * The information in one log line about one process, in the order of these fields. Logs are rarely complete, so every field except the
 * process is optional.
 */
export interface LogEvent {
  /** The name of the process in the log. */
  readonly process: string | number;
  /** Fields of its state before the step. */
  readonly before?: object | undefined;
  /** Its step: an action or a timer, by its name in the model; */
  readonly act?: string | undefined;
  /** the action's external input, if the model uses `input` (default: any of the model's values); */
  readonly input?: unknown;
  /** or the message that it receives, with exactly the fields of `message`; */
  readonly receives?: object | undefined;
  /** or its start after a crash. */
  readonly restarts?: boolean | undefined;
  /** A message that its last step sends, or several. */
  readonly sends?: object | readonly object[] | undefined;
  /** Fields of its state now. */
  readonly after?: object | undefined;
}

/** A complete step of the model, as passed to `LogDefinition.write`. */
export interface CompleteLogEvent extends LogEvent {
  readonly before: object;
  readonly sends: readonly object[];
  readonly after: object;
}

/** How the lines of a log are read as steps of a model. The names of processes, `state` and `message` go from the model to the log. */
export interface LogDefinition<Locals, M extends Message, Line> {
  /** Settings of the spec, such as the number of processes. With `duplication: 1` messages may arrive more than once. */
  readonly set?: SpecSettings;
  /** The names of the processes in the log, by role. Default: their ids, `server-1`. */
  readonly names?: { readonly [Role in keyof Locals]?: readonly (string | number)[] };
  /** The fields of a local state that the log may contain. Ids become names, and rising numbers become numbers. */
  readonly state: {
    readonly [Role in keyof Locals]?: (local: Stored<Locals[Role]>, self: ProcessId) => object;
  };
  /** The logged fields of a message; undefined if this message is never logged. */
  readonly message: (
    message: M,
    between: { readonly from: ProcessId; readonly to: ProcessId },
  ) => object | undefined;
  /**
   * Interprets a line. It may return several interpretations, of which the first that matches counts, or undefined to skip the line.
   * Default: the lines are such objects themselves.
   */
  readonly line?: (line: Line) => LogEvent | readonly LogEvent[] | undefined;
  /** Parses the text of a line. Default: JSON, in which integers beyond 2^53 become strings. */
  readonly parse?: (text: string) => Line;
  /**
   * The line or lines that the system would log for a step, so that the mapping can be tested with logs generated from the model.
   * Generating requires it if `line` is set.
   */
  readonly write?: (step: CompleteLogEvent) => unknown;
  /**
   * A number by which the lines are sorted, if those of one process are not in order. All lines are then kept in memory. The clocks of
   * different processes need only agree if a property relies on time.
   */
  readonly order?: (line: Line) => number;
  /**
   * Recovers from a mismatching line if no step of the model leads to its state: applies the line to the last known state of its process,
   * so that later lines can be compared too. Default: they are not compared.
   */
  readonly resume?: (
    state: Stored<Locals[keyof Locals]>,
    line: Line,
    self: ProcessId,
  ) => Stored<Locals[keyof Locals]> | undefined;
  /** Actions that are never logged, and kinds of messages whose sending is never logged. */
  readonly unlogged?: readonly string[];
}

type AnyDefinition = LogDefinition<Readonly<Record<string, unknown>>, Message, unknown>;

/** A spec, and the mapping from the log of a real system to its model, with the model's types erased. Created by `logOf`. */
export interface LogMapping
  extends Required<Omit<AnyDefinition, 'order' | 'resume'>>,
    Pick<AnyDefinition, 'order' | 'resume'> {
  readonly spec: Spec;
}

const DEFINITION = fields({
  set: optional(recordOf(() => undefined)),
  names: optional(recordOf(optional(listOf(either('a string or a number', aString, aNumber))))),
  state: recordOf(optional(aFunction)),
  message: aFunction,
  line: optional(aFunction),
  parse: optional(aFunction),
  write: optional(aFunction),
  order: optional(aFunction),
  resume: optional(aFunction),
  unlogged: optional(listOf(aString)),
});

/**
 * Declares how the log of a real system maps to the steps of a protocol, for `holds log` and `toBeARunOf`.
 *
 * ```ts
 * export const lockServerLog = logOf(lockServer, lockServerSpec, {
 *   state: { client: (at) => ({ at }) },
 *   message: ({ kind }, { from, to }) => ({ kind, from, to }),
 *   line: ({ node, did, msg }: Line) =>
 *     did === 'received' ? { process: node, receives: msg } : { process: node, act: did, sends: msg },
 * });
 * ```
 *
 * @param model the protocol of the spec, which supplies the types
 * @param spec the spec whose safety properties the log must satisfy
 * @param definition `state` has a function for each role whose state is logged, which returns the logged fields. `message` does the same
 * for messages, and `line` translates a line of the log into a step.
 */
export function logOf<
  Locals,
  Parameters,
  History,
  R extends Rules,
  Sent extends Message = Message,
  Line = unknown,
  // The parameter of `message` may be annotated with another type than the model's.
  M extends Message = Sent,
>(
  model: Protocol<Locals, Parameters, History, R, Sent>,
  spec: Spec,
  definition: LogDefinition<Locals, M, Line>,
): LogMapping {
  validateArguments(
    'logOf',
    { model: aModel('protocol'), spec: a('created with spec', isSpec), definition: DEFINITION },
    { model, spec, definition },
  );
  if (spec.model.name !== model.name)
    throw new ModelError(
      `logOf: ${spec.name} is a spec of ${spec.model.name}, not of ${model.name}.`,
    );
  const itself = (step: unknown) => step;
  const write =
    definition.line === undefined
      ? itself
      : () => {
          throw new ModelError(
            'The mapping defines `line`, so generating a log also requires `write: (step) => …`.',
          );
        };
  const defaults = { set: {}, names: {}, unlogged: [], line: itself, write };
  // Each function is only called with states and messages of this model, and with lines of this log.
  return { ...defaults, parse: parseJsonLine, ...definition, spec } as unknown as LogMapping;
}

/** Whether a value was made by `logOf`. */
export const isLogMapping = (value: unknown): value is LogMapping => mapsLogToSpec(value);
