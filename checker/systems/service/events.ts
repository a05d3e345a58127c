/** The events that an application feeds to a process of `holds/core`, and how each becomes a step of the model. */

import { describeValue, ModelError } from '../../language/errors.ts';
import type { Message } from '../../language/model/effects.ts';
import type { ProtocolInstance } from '../../language/model/instance.ts';
import { requireKnown, unknownName } from '../../language/suggestions.ts';
import type { Json } from '../../language/values/canonical.ts';
import type { StoredJson } from '../../search/engine/stored-json.ts';
import type { ProcessSteps, ReachedState } from '../log/process-steps.ts';
import type { ObservedTypes } from './observed-types.ts';

/** A message as JSON, outside the process. Ids and collections are serialized as by `write`. */
export type Sendable<M extends Message> = M extends Message
  ? {
      readonly [Field in keyof M]: M[Field] extends string | number | boolean | null | undefined
        ? M[Field]
        : Json;
    }
  : never;

/** An event at a process. */
export type Event<M extends Message> =
  /**
   * An action, or a timer that is due. `input` is the value that the model reads with `input`; a process is `{ '#id': 'node-2' }`, as in
   * messages.
   */
  | { readonly act: string; readonly input?: unknown }
  | { readonly receives: Sendable<M>; readonly from: string }
  /** The connection to this peer has ended. `reconnected` is as in `onDisconnect`. */
  | { readonly disconnected: string; readonly reconnected: boolean }
  /** The process restarts after a crash, with the durable part of its last state. */
  | { readonly restarts: true };

/** The index of a process. Default: the first of its role. */
export function findProcessIndex(
  { name, processes }: ProtocolInstance,
  role: string,
  self?: string,
): number {
  const ids = processes.filter(({ roleName }) => roleName === role).map(({ id }) => String(id));
  const selfId = self ?? ids[0] ?? role;
  requireKnown(`process of role ${role}`, [selfId], ids, `${name}: `);
  return processes.findIndex(({ id }) => String(id) === selfId);
}

/** Whether an event is of one kind. One that is built from a row may also have the fields of the other kinds, as null or false. */
const has = <Field extends string>(
  event: Event<Message>,
  field: Field,
): event is Extract<Event<Message>, Record<Field, unknown>> => Boolean(Reflect.get(event, field));

/** Returns a function that computes the possible states of a process after an event. */
export function createEventHandler(
  { processes, roles }: ProtocolInstance,
  processIndex: number,
  processSteps: ProcessSteps,
  json: StoredJson,
  types: ObservedTypes,
) {
  const { id: to, roleName, role } = processes[processIndex]!;
  const { on = {}, actions = {} } = role;
  const parseMessage = (stored: unknown): Message => {
    const message = json.read(stored);
    const kind = String(Reflect.get(Object(message), 'kind'));
    const path = `message ${kind}`;
    // A message for other roles has no effect.
    const isHandled = Object.values(roles).some((anyRole) => Object.hasOwn(anyRole.on ?? {}, kind));
    if (!isHandled && !types.has(path))
      throw new ModelError(unknownName(`message to ${roleName}`, kind, Object.keys(on)));
    types.validate(path, message);
    // Its kind was checked above.
    return message as Message;
  };
  return (from: ReachedState, event: Event<Message>): readonly ReachedState[] => {
    if (has(event, 'restarts')) return processSteps.restart(from, 0);
    if (has(event, 'disconnected')) {
      const peer = processSteps.idOf(event.disconnected);
      return processSteps.notify(from, { peer, reconnected: event.reconnected });
    }
    if (has(event, 'receives')) {
      const message = parseMessage(event.receives);
      const envelope = { from: processSteps.idOf(event.from), to, message };
      return processSteps.receive(from, envelope, undefined, 0);
    }
    const { act, input } = event;
    if (typeof act !== 'string')
      throw new ModelError(
        `The event is ${describeValue(event)}; it must have a value for act, receives, disconnected or restarts.`,
      );
    const timers = Object.hasOwn(actions, act) ? from.timers : { ...from.timers, [act]: 0 };
    return processSteps.act({ ...from, timers }, act, 0, () => {
      if (input === undefined)
        throw new ModelError(`${act} requires external input: { act: '${act}', input: … }.`);
      return input;
    });
  };
}
