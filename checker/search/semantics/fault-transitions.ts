/**
 * The fault transitions of the reference semantics: message loss and duplication, crashes, pauses, clock faults and Byzantine processes.
 */

import { isImmutable, Record, Seq } from 'immutable';
import { ModelError } from '../../language/errors.ts';
import { type Message, Step } from '../../language/model/effects.ts';
import type { Durable } from '../../language/model/role.ts';
import type { OverriddenCall } from '../../language/model/rules.ts';
import type { Envelope } from '../../language/model/subject.ts';
import { isAmong } from '../../language/spec/faults.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { inboxOf, isFull, isOverConnection } from './inbox.ts';
import { aboutMessage, distinct } from './process-transitions.ts';
import {
  formOfMessage,
  type ProcessState,
  type ProtocolState,
  type Timers,
} from './protocol-state.ts';
import type { Successor } from './transition-system.ts';
import {
  contextOf,
  NO_TIME,
  type Successors,
  startsOfProcess,
  type Turn,
  takeStep,
  takeStepsOrStay,
  withProcess,
} from './turn.ts';

/** The network loses a message. */
export const losses = (turn: Turn): Successors =>
  inNetwork(turn).map((taken) => {
    const inbox = turn.own.inbox.filter((one) => one !== taken);
    return { transition: aboutMessage('loss', taken), target: withProcess(turn, { inbox }), taken };
  });

/** The network duplicates a message: in a FIFO channel the copy is right behind it. A full channel has no room for one. */
export const duplications = (turn: Turn): Successors =>
  inNetwork(turn)
    .filter((taken) => !isFull(turn.environment, turn.own.inbox, taken))
    .map((taken) => {
      const { inbox: before } = turn.own;
      const inbox = before.toSpliced(before.indexOf(taken) + 1, 0, { ...taken });
      const target = withProcess(turn, { inbox });
      return { transition: aboutMessage('duplication', taken), target, taken };
    });

/** The messages that the network may lose or duplicate. In a FIFO network equal neighbours of a channel count once. */
const inNetwork = ({ own: { inbox }, environment }: Turn): readonly Envelope[] =>
  environment.network === 'fifo'
    ? inbox.filter((one, place) => {
        const before = inbox.slice(0, place).findLast(({ from }) => from === one.from);
        return canonicalKey(before?.message) !== canonicalKey(one.message);
      })
    : distinct(inbox);

/** A process crashes. Its durable fields survive, and the rest of its local state is reset to one of its initial states. */
export function crash(turn: Turn): Successors {
  const { own, process, protocol, at } = turn;
  if (!isRunning(own) || !isAmong(process.roleName, turn.environment.crashing)) return [];
  const { durable = [], durableTimers = [] } = process.role;
  const timers = Object.fromEntries(
    Object.entries(own.timers).filter(([timer]) => durableTimers.includes(timer)),
  );
  const down = withoutConnections(turn, withProcess(turn, { condition: 'down', timers }));
  const transition = { kind: 'crash', process: String(process.id) } as const;
  return startsOfProcess(protocol, at).map((start) => {
    const next = afterCrash(own.local, start.next, durable);
    const overruled = forgottenBy(turn, next);
    return {
      transition,
      ...takeStep(turn, 'crash', down, new Step(next, [])),
      ...(overruled.length > 0 && { overruled }),
    };
  });
}

/** The state without the messages from and to a process that are sent over connections. */
const withoutConnections = (
  { environment, process: { id } }: Turn,
  state: ProtocolState,
): ProtocolState => ({
  ...state,
  processes: state.processes.map((one) => ({
    ...one,
    inbox: one.inbox.filter(
      (envelope) =>
        (envelope.from !== id && envelope.to !== id) || !isOverConnection(environment, envelope),
    ),
  })),
});

/** The fields that a variant loses in a crash although they are durable in the original model, with both values. */
const forgottenBy = ({ own, process, protocol }: Turn, next: unknown): readonly OverriddenCall[] =>
  (protocol.forgets?.[process.roleName] ?? []).flatMap((rule) => {
    const [answer, replacement] = [fieldOf(own.local, rule), fieldOf(next, rule)];
    return canonicalKey(answer) === canonicalKey(replacement)
      ? []
      : [{ rule, input: [], answer, replacement }];
  });

/** A crashed process is up again, and recovers. */
export function restart(turn: Turn): Successors {
  const { own, process, protocol, at } = turn;
  if (own.condition !== 'down') return [];
  const up = withoutConnections(turn, withProcess(turn, { condition: 'up' }));
  const run = () => process.role.recover?.(own.local, contextOf(protocol, at, own));
  const transition = { kind: 'restart', process: String(process.id) } as const;
  return takeStepsOrStay(turn, transition, 'restart', up, run);
}

/** A process is paused: it neither acts nor receives, but its timers keep running. */
export const pause = (turn: Turn): Successors =>
  turn.own.condition === 'up' && isAmong(turn.process.roleName, turn.environment.pausing)
    ? [
        {
          transition: { kind: 'pause', process: String(turn.process.id) },
          target: withProcess(turn, { condition: 'paused' }),
        },
      ]
    : [];

/** A paused process resumes. */
export const resume = (turn: Turn): Successors =>
  turn.own.condition === 'paused'
    ? [
        {
          transition: { kind: 'resume', process: String(turn.process.id) },
          target: withProcess(turn, { condition: 'up' }),
        },
      ]
    : [];

/** A clock jumps ahead, at most until all timers are due. */
export function jumps(turn: Turn): Successors {
  const { own, process, environment } = turn;
  if (!isRunning(own) || !isAmong(process.roleName, environment.jumping)) return [];
  const most = Math.min(environment.jumpBy, Math.max(0, ...Object.values(own.timers)));
  return Array.from({ length: most }, (_, index) => ({
    transition: { kind: 'jump', process: String(process.id), by: index + 1 },
    target: withProcess(turn, { timers: afterTicks(own.timers, index + 1) }),
  }));
}

/** A clock gains or loses a tick, as long as it deviates by no more than `drift`. */
export function drifts(turn: Turn): Successors {
  const { own, process, environment } = turn;
  const isTimed = Object.keys(process.role.timers ?? {}).length > 0;
  if (!isRunning(own) || !isTimed) return [];
  return [1, -1]
    .map((by) => ({ by, ahead: own.ahead + by }))
    .filter(({ ahead }) => Math.abs(ahead) <= environment.drift)
    .map(({ by, ahead }) => ({
      transition: { kind: 'drift', process: String(process.id), by },
      target: withProcess(turn, { ahead, timers: afterTicks(own.timers, by) }),
    }));
}

/** The timers after some ticks; -1 gives one tick back. A timer that is due stays due. */
export const afterTicks = (timers: Timers, ticks: number): Timers =>
  Seq(timers)
    .map((left) => (left === 0 ? 0 : Math.max(0, left - ticks)))
    .toObject();

const NO_CLOCK = { timers: {}, ahead: 0, clock: undefined };

/** A process stops following the protocol, forever. */
export function byzantine(turn: Turn): Successors {
  const { own, process, protocol, at, environment } = turn;
  if (own.condition !== 'up' || process.role.alphabet === undefined) return [];
  if (!isAmong(process.roleName, environment.lying)) return [];
  const local = startsOfProcess(protocol, at)[0]?.next;
  const target = withProcess(turn, { condition: 'byzantine', local, ...NO_CLOCK });
  const transition = { kind: 'byzantine', process: String(process.id) } as const;
  return [{ transition, target }];
}

/** Each Byzantine process may send this process any message of its alphabet that is not already in the inbox. */
export function lies(turn: Turn): Successors {
  const { own, protocol, process, state } = turn;
  if (own.condition === 'byzantine') return [];
  return protocol.processes.flatMap(({ id: from }, liar) => {
    if (state.processes[liar]?.condition !== 'byzantine') return [];
    const known = own.inbox.filter((one) => one.from === from).map(({ message }) => message);
    return alphabetOf(turn, liar)
      .filter((message) => !known.some((one) => canonicalKey(one) === canonicalKey(message)))
      .map((message): Successor<ProtocolState> => {
        const lie = { from, to: process.id, message };
        const content = formOfMessage(message);
        return {
          transition: { kind: 'lie', process: String(from), to: String(process.id), content },
          target: withProcess(turn, { inbox: inboxOf(turn.environment, [...own.inbox, lie]) }),
          sent: [lie],
        };
      });
  });
}

/** Every message that a Byzantine process may send, once. */
function alphabetOf({ protocol }: Turn, liar: number): readonly Message[] {
  const alphabet =
    protocol.processes[liar]?.role.alphabet?.(contextOf(protocol, liar, NO_TIME)) ?? [];
  return uniqueBy(alphabet, canonicalKey);
}

/** Whether a process is neither down nor Byzantine. */
export const isRunning = ({ condition }: Pick<ProcessState, 'condition'>): boolean =>
  condition === 'up' || condition === 'paused';

/** The local state after a crash: the initial state, with the values of the durable fields preserved. */
export function afterCrash(local: unknown, initial: unknown, durable: Durable<unknown>): unknown {
  if (durable === 'everything') return local;
  if (durable.length === 0) return initial;
  const stray = durable.find((field) => !hasField(initial, field) && !hasField(local, field));
  if (stray !== undefined && isWithFields(initial))
    throw new ModelError(
      `the durable field "${stray}" is not a field of the local state. If it is set later, initialise it to null.`,
    );
  const kept = Object.fromEntries(durable.map((field) => [field, fieldOf(local, field)]));
  if (Record.isRecord(initial)) return initial.merge(kept);
  if (!isWithFields(initial))
    throw new ModelError(
      `the fields ${durable.join(', ')} are declared durable, but the local state has no fields.`,
    );
  return { ...initial, ...kept };
}

const isWithFields = (local: unknown): local is object =>
  Record.isRecord(local) || (typeof local === 'object' && local !== null && !isImmutable(local));

const hasField = (local: unknown, field: string): boolean =>
  Record.isRecord(local) ? local.has(field) : Object.hasOwn(Object(local), field);

const fieldOf = (local: unknown, field: string): unknown =>
  Record.isRecord(local) ? local.toObject()[field] : Reflect.get(Object(local), field);
