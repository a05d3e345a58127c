// Protocols that do little but send, so that their few states are spent on the network and its faults.
import type { Spec } from '../../../../checker/index.ts';
import { safetyProperties } from '../properties.ts';
import {
  type DrawRoles,
  FIRST,
  type Known,
  type Local,
  type Message,
  role,
  send,
  sendAll,
  start,
  step,
} from '../protocol-roles.ts';
import { type RandomSource, times } from '../random-source.ts';
import { tinyProtocol } from './protocols.ts';

/** Role `b` sends a script of messages, and counts them in `x`. Role `a` stores the latest value in `y`, and may acknowledge it. */
export const scriptedRoles: DrawRoles = ({ below, oneIn, pick }, features) => {
  const [count, first] = [pick(1, 1, 1, 1, 2), below(2)];
  const script = times(
    count === 1 ? pick(2, 3) : 1,
    (index): Message => ({ kind: 'm', value: 1 + ((first + (oneIn(4) ? 0 : index)) % 2) }),
  );
  const [acknowledges, ticks] = [oneIn(4), pick(1, 2, 2)];
  const sendNext = (local: Local, { all }: Known) => {
    const message = script[local.x];
    const x = features.isCyclic ? (local.x + 1) % script.length : local.x + 1;
    return (
      message &&
      step({ ...local, x }, sendAll(all('a'), message), features.hasTimers && start('t', ticks))
    );
  };
  return {
    count,
    a: role<Local>({
      initial: () => FIRST,
      on: {
        m: (local, { value, from }) =>
          local.y !== value &&
          step({ ...local, y: value }, acknowledges && send(from, { kind: 'n', value })),
      },
      ...(features.hasAlphabet && { alphabet: () => [{ kind: 'n', value: 1 }] }),
    }),
    b: role<Local>({
      initial: () => FIRST,
      durable: pick([], ['x']),
      on: { n: (local, { value }) => step({ ...local, y: value }) },
      actions: { act0: (local, context) => !context.isRunning('t') && sendNext(local, context) },
      ...(features.hasTimers && { timers: { t: sendNext }, durableTimers: pick([], ['t']) }),
      ...(features.hasAlphabet && { alphabet: () => script.slice(0, 1) }),
    }),
  };
};

export function networks(random: RandomSource): Spec {
  const model = tinyProtocol(random, scriptedRoles, random.oneIn(3));
  return model.specWith(safetyProperties(random, model, 6));
}
