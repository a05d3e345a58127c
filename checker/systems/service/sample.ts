/**
 * Samples the messages and states of a protocol by running its processes. TypeScript's types are gone at run time, so `holds/core`
 * validates stored states and incoming messages against this sample.
 */

import type { Message } from '../../language/model/effects.ts';
import type { ProtocolInstance } from '../../language/model/instance.ts';
import type { Envelope } from '../../language/model/subject.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import { randomNumbers } from '../../language/values/random-numbers.ts';
import { contextOf, NO_TIME } from '../../search/semantics/process-step.ts';
import { ProcessSteps, type Reached } from '../log/process-steps.ts';
import { typesIn } from './types-seen.ts';

/** How many functions of the model are called for the sample. */
const MOST_RUNS = 3000;

/** Messages of the same shape between the same processes rarely lead to new shapes, so only a few of them are delivered. */
const MOST_ALIKE = 4;

/** A sample of the messages of all processes, and of the states of one role. */
export interface Sample {
  readonly messages: readonly Message[];
  /** The messages that the role sends. */
  readonly sent: readonly Message[];
  /** The states of the role. */
  readonly states: readonly unknown[];
}

/** Delivers every sent message to its receiver in each of its known states, whether or not both can occur in one execution. */
export function sampleOf(protocol: ProtocolInstance, roleName: string): Sample {
  const { processes } = protocol;
  const possible = new ProcessSteps(protocol);
  const random = randomNumbers(1);
  const states = processes.map(() => new Map<string, Reached>());
  const inboxes = processes.map((): Envelope[] => []);
  const alike = new Map<string, number>();
  const all: Envelope[] = [];
  const open: (() => readonly Reached[])[] = [];
  const receive = (state: Reached, one: Envelope) =>
    open.push(() => possible.receive(state, one, undefined, 0));

  const send = (one: Envelope) => {
    const { from, to, message } = one;
    const looks = `${from} ${to} ${message.kind} ${[...new Set([...typesIn(message)].map(String))]}`;
    const count = alike.get(looks) ?? 0;
    if (count === MOST_ALIKE) return;
    alike.set(looks, count + 1);
    all.push(one);
    const at = processes.findIndex(({ id }) => id === to);
    inboxes[at]!.push(one);
    for (const state of states[at]!.values()) receive(state, one);
  };
  const reach = (state: Reached) => {
    const { at, local } = state;
    if (states[at]!.has(canonicalKey(local))) return;
    states[at]!.set(canonicalKey(local), state);
    const { actions, timers = {} } = processes[at]!.role;
    const due = Object.fromEntries(Object.keys(timers).map((timer) => [timer, 0]));
    for (const name of Object.keys({ ...actions, ...timers }))
      open.push(() => possible.act({ ...state, timers: due }, name, 0));
    open.push(() => possible.restart(state, 0));
    for (const one of inboxes[at]!) receive(state, one);
  };

  const starts = processes.flatMap((_, at) => possible.starts(at));
  starts.forEach(reach);
  for (const one of [...alphabets(protocol), ...starts.flatMap(({ sent }) => sent)]) send(one);
  for (let run = 0; run < MOST_RUNS && open.length > 0; run++) {
    const [next] = open.splice(random(open.length), 1);
    for (const one of next ? unlessItFails(next) : []) {
      for (const { sent } of one.steps) sent.forEach(send);
      reach({ ...one, steps: [] });
    }
  }
  return {
    messages: all.map(({ message }) => message),
    sent: all.filter(({ from }) => from.role === roleName).map(({ message }) => message),
    states: processes.flatMap((one, at) =>
      one.roleName === roleName ? [...states[at]!.values()].map(({ local }) => local) : [],
    ),
  };
}

/** A function of the model may fail for a state and a message that never meet. The search finds those that do. */
function unlessItFails(next: () => readonly Reached[]): readonly Reached[] {
  try {
    return next();
  } catch {
    return [];
  }
}

/** What Byzantine processes may send. */
const alphabets = (protocol: ProtocolInstance): readonly Envelope[] =>
  protocol.processes.flatMap(({ id: from, role }, at) =>
    (role.alphabet?.(contextOf(protocol, at, NO_TIME)) ?? []).flatMap((message) =>
      protocol.processes.map(({ id: to }) => ({ from, to, message })),
    ),
  );
