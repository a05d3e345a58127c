import { ModelError } from '../../language/errors.ts';
import type { Message } from '../../language/model/effects.ts';
import { aModel } from '../../language/model/model.ts';
import type { Protocol } from '../../language/model/protocol.ts';
import type { Rules } from '../../language/model/rules.ts';
import { isSpec } from '../../language/spec/exported-specs.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { SpecSettings } from '../../language/spec/variant.ts';
import {
  a,
  aFunction,
  aNumber,
  aString,
  either,
  fields,
  isObject,
  listOf,
  optional,
  recordOf,
  validateArguments,
} from '../../language/validators.ts';
import type { ProcessId } from '../../language/values/process-id.ts';
import { jsonLine } from './exact-json.ts';

/** What a line of a log shows of one process, in this order. A log rarely tells everything, so all parts but the process may be missing. */
export interface Shown {
  /** The name of the process in the log. */
  readonly process: string | number;
  /** Fields of its state before the step. */
  readonly before?: object | undefined;
  /** Its step: an action or a timer, by its name in the model; */
  readonly act?: string | undefined;
  /** What the action got from outside, where the model has `input`. Default: any of the values there; */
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

/** A whole step as the model writes it, see `LogDefinition.write`. */
export interface Written extends Shown {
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
  /** What the log can show of a local state. Ids become names, and rising numbers become numbers. */
  readonly state: {
    readonly [Role in keyof Locals]?: (local: Locals[Role], self: ProcessId) => object;
  };
  /** What the log shows of a message; undefined if it never shows this one. */
  readonly message: (
    message: M,
    between: { readonly from: ProcessId; readonly to: ProcessId },
  ) => object | undefined;
  /**
   * What a line shows; several readings if it is not clear, of which the first that fits counts; undefined if it is skipped. Default: the
   * lines are such objects themselves.
   */
  readonly line?: (line: Line) => Shown | readonly Shown[] | undefined;
  /** Reads the text of a line. Default: it is JSON, in which whole numbers beyond 2^53 become texts. */
  readonly parse?: (text: string) => Line;
  /** The line that the system writes for a step, or an array of lines, to test the mapping with logs of the model. Necessary for this if there is `line`. */
  readonly write?: (step: Written) => unknown;
  /**
   * A number by which the lines are sorted, if those of one process are not in order. All lines are then kept in memory. The clocks of
   * different processes need not agree.
   */
  readonly order?: (line: Line) => number;
  /**
   * After a line that differs, if no step of the model leads to what it shows: puts that into the last known state of its process, so that
   * the lines after it can be compared, too. Default: these are not compared.
   */
  readonly resume?: (
    state: Locals[keyof Locals],
    line: Line,
    self: ProcessId,
  ) => Locals[keyof Locals] | undefined;
  /** Actions that no line shows, and kinds of messages for which no line shows that they are sent. */
  readonly unlogged?: readonly string[];
}

type AnyDefinition = LogDefinition<Readonly<Record<string, unknown>>, Message, unknown>;

/** A spec, and how a log of a real system is read as a run of its model. Made by `logOf`. The types of the model are erased. */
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
 * Declares how a log of a real system is compared with a model.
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
 * @param model gives the types of the states; the spec is of this model
 */
export function logOf<
  Locals,
  Parameters,
  History,
  R extends Rules,
  M extends Message = Message,
  Line = unknown,
>(
  model: Protocol<Locals, Parameters, History, R>,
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
  return { ...defaults, parse: jsonLine, ...definition, spec } as unknown as LogMapping;
}

/** Whether a value was made by `logOf`. */
export const isLogMapping = (value: unknown): value is LogMapping =>
  isObject(value) && isSpec(value['spec']) && typeof value['line'] === 'function';
