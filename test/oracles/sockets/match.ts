/**
 * Looks for a history among the executions of the reference semantics, by following all the states that are consistent with its events so
 * far. Each crash and break must be at its recorded place. Only `overtake`, which nobody can observe, may happen anywhere.
 */
import { isDeepStrictEqual } from 'node:util';
import { configure } from '../../../checker/language/spec/configuration.ts';
import {
  isDeadlock,
  transitionSystemOf,
} from '../../../checker/search/semantics/configured-system.ts';
import type { Transition } from '../../../checker/search/semantics/transition.ts';
import type {
  ModelState,
  TransitionSystem,
} from '../../../checker/search/semantics/transition-system.ts';
import { describeEvent, type Event, type History, type Message } from './history.ts';
import { specOf } from './model.ts';

/** Returns why no execution has the history's events and then comes to rest, or undefined if one does. */
export function mismatchOf(history: History, overtakes: number): string | undefined {
  const system = transitionSystemOf(configure(specOf(history, overtakes)));
  const { events } = history;
  const listed = (count: number) => events.slice(0, count).map(describeEvent).join('\n');
  let states = system.initial;
  let newest = 0;
  for (const [index, event] of events.entries()) {
    if (event.type === 'send') newest = Math.max(newest, event.message.connection);
    const targets = states.flatMap((state) => statesAfter(system, state, event, newest));
    states = [...new Map(targets.map((state) => [system.key(state), state])).values()];
    if (states.length === 0)
      return `No execution has the last of these events:\n${listed(index + 1)}`;
  }
  if (states.some((state) => isDeadlock(system.successors(state)))) return undefined;
  return `No execution is at rest after these events:\n${listed(events.length)}`;
}

/** @param newest the number of the last connection that the client has dialled */
function statesAfter(
  system: TransitionSystem,
  state: ModelState,
  event: Event,
  newest: number,
): ModelState[] {
  const after = (matches: (transition: Transition) => boolean, wanted?: Transition) =>
    system
      .successors(state, wanted)
      .filter(({ transition }) => matches(transition))
      .map(({ target }) => target);
  switch (event.type) {
    case 'send':
    case 'close': {
      const act = { kind: 'act', process: event.side, action: 'proceed' } as const;
      return after((one) => isDeepStrictEqual(one, act), act);
    }
    case 'read': {
      const { side: process, message } = event;
      const from = process === 'client' ? 'server' : 'client';
      const read = after(
        (one) => one.kind === 'deliver' && isDeepStrictEqual(one.message, message),
        { kind: 'deliver', process, from, message: { ...message } },
      );
      if (read.length > 0 || !isInFlight(system, state, message)) return read;
      return after((one) => one.kind === 'overtake' && one.process === process).flatMap((next) =>
        statesAfter(system, next, event, newest),
      );
    }
    case 'notice': {
      const told = after(
        (one) =>
          one.kind === 'notice' &&
          one.process === event.side &&
          one.reconnected === (event.reconnected ?? one.reconnected),
      );
      return event.isAnonymous ? [state, ...told] : told;
    }
    case 'break': {
      const broken = after(({ kind }) => kind === 'disconnect');
      const others = (of: ModelState) => otherConnections(system, of, event.connection, newest);
      // The connection may have ended before, with nothing left to lose.
      return [state, ...broken.filter((next) => isDeepStrictEqual(others(next), others(state)))];
    }
    default:
      return after(({ kind }) => kind === event.type);
  }
}

// The cast is safe because the model sends nothing else.
const messagesOf = (system: TransitionSystem, state: ModelState) =>
  system.view(state).inFlight.map(({ message }) => message as Message);

const isInFlight = (system: TransitionSystem, state: ModelState, { kind, id }: Message) =>
  messagesOf(system, state).some((message) => message.kind === kind && message.id === id);

/** The parts of a state that a break of one connection must leave alone. Only the newest connection can be open. */
const otherConnections = (
  system: TransitionSystem,
  state: ModelState,
  broken: number,
  newest: number,
) => [
  messagesOf(system, state).filter(({ connection }) => connection !== broken),
  broken !== newest && system.jsonOf(state)['connectionEnds'],
];
