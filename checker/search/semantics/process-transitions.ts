/** The transitions of the reference semantics in which a process runs its own code: actions, timers and message deliveries. */

import type { Envelope } from '../../language/model/subject.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { formOfMessage, isLinkCut, type ProtocolState } from './protocol-state.ts';
import type { Transition } from './transition.ts';
import type { Successor } from './transition-system.ts';
import {
  contextOf,
  type Successors,
  type Turn,
  takeSteps,
  takeStepsOrStay,
  withProcess,
} from './turn.ts';

/** Each action of a process that is up, for each step that it returns. */
export const actions = (turn: Turn): Successors =>
  Object.entries(turn.own.condition === 'up' ? (turn.process.role.actions ?? {}) : {}).flatMap(
    ([action, act]) => {
      const run = () => act(turn.own.local, contextOf(turn.protocol, turn.at, turn.own));
      const transition: Transition = { kind: 'act', process: String(turn.process.id), action };
      return takeSteps(turn, transition, 'act', turn.state, run);
    },
  );

/** Each due timer of a process that is up. It is stopped before its handler runs. */
export const dueTimers = (turn: Turn): Successors =>
  Object.entries(turn.own.condition === 'up' ? (turn.process.role.timers ?? {}) : {}).flatMap(
    ([timer, serve]) => {
      if (turn.own.timers[timer] !== 0) return [];
      const { [timer]: _, ...timers } = turn.own.timers;
      const run = () =>
        serve?.(turn.own.local, contextOf(turn.protocol, turn.at, { ...turn.own, timers }));
      const transition: Transition = { kind: 'timer', process: String(turn.process.id), timer };
      return takeStepsOrStay(turn, transition, 'timer', withProcess(turn, { timers }), run);
    },
  );

/** Each message that may be received next. A process that is down or Byzantine discards it. */
export const deliveries = (turn: Turn): Successors =>
  turn.own.condition === 'paused' ? [] : deliverable(turn).flatMap((one) => delivery(turn, one));

function delivery(turn: Turn, taken: Envelope): Successors {
  const { own, process, protocol, at } = turn;
  const rest = withProcess(turn, { inbox: own.inbox.filter((one) => one !== taken) });
  if (own.condition !== 'up')
    return [{ transition: aboutMessage('discard', taken), target: rest, taken }];
  const { from, message } = taken;
  const handler = process.role.on?.[message.kind];
  const run = () => handler?.(own.local, { ...message, from }, contextOf(protocol, at, own));
  const transition = aboutMessage('deliver', taken);
  return takeStepsOrStay(turn, transition, 'deliver', rest, run)
    .filter((one) => turn.environment.ignored === 'received' || hasEffect(turn, one))
    .map((one) => ({ ...one, taken }));
}

/** Whether a delivery does more than remove the message. */
const hasEffect = ({ own, at }: Turn, { target, sent = [], step }: Successor<ProtocolState>) =>
  step !== undefined ||
  sent.length > 0 ||
  canonicalKey(own.timers) !== canonicalKey(target.processes[at]?.timers);

/** The messages that a process may receive next: in a FIFO network the oldest of each sender, else each distinct one. */
export function deliverable({ own, environment, state }: Turn): readonly Envelope[] {
  const open = own.inbox.filter(({ from, to }) => !isLinkCut(state.partition, from, to));
  if (environment.network !== 'fifo') return distinct(open);
  return open.filter((one) => open.find(({ from }) => from === one.from) === one);
}

/** The oldest of each set of equal messages. */
export const distinct = (inbox: readonly Envelope[]): readonly Envelope[] =>
  uniqueBy(inbox, ({ from, message }) => canonicalKey([from, message]));

/** The transition that delivers, discards, loses or duplicates a message in flight. */
export const aboutMessage = (
  kind: 'deliver' | 'discard' | 'loss' | 'duplication',
  { from, to, message }: Envelope,
): Transition => ({
  kind,
  process: String(to),
  from: String(from),
  message: formOfMessage(message),
});
