/** The transitions of a protocol's environment in the reference semantics: the passing of time, and network partitions. */

import type { ProtocolInstance } from '../../language/model/instance.ts';
import { type Environment, isAmong } from '../../language/spec/faults.ts';
import { Rising } from '../../language/values/rising.ts';
import { afterTicks, isRunning } from './fault-transitions.ts';
import { deliverable } from './process-transitions.ts';
import { isLinkCut, type ProcessState, type ProtocolState } from './protocol-state.ts';
import type { Cut } from './transition.ts';
import { isLeft, type Successors, type Turn, withProcess } from './turn.ts';

/**
 * A tick passes for all processes, if a timer is running. In a synchronous network a tick is possible only when no timer is due and no
 * message can be delivered. It drops the other messages, except those that have reached a paused process. A tick that does not wait for a
 * message is the fault `late`.
 */
export function ticks(
  turns: readonly Turn[],
  state: ProtocolState,
  environment: Environment,
): Successors {
  const running = state.processes.flatMap(({ timers }) => Object.values(timers));
  const areExact = environment.drift === 0 && state.processes.some(({ clock }) => clock);
  if (!areExact && !running.some((left) => left > 0)) return [];
  const after = (inboxOf: (own: ProcessState) => ProcessState['inbox']): ProtocolState => ({
    ...state,
    processes: state.processes.map((own) => ({
      ...own,
      timers: afterTicks(own.timers, 1),
      ...(own.clock && environment.drift === 0 && { clock: own.clock.next }),
      inbox: inboxOf(own),
    })),
  });
  if (!environment.synchronous)
    return [{ transition: { kind: 'tick' }, target: after(({ inbox }) => inbox) }];
  const up = turns.filter(({ own }) => own.condition === 'up');
  if (up.some(({ own }) => Object.values(own.timers).includes(0))) return [];
  if (!up.some((turn) => deliverable(turn).length > 0)) {
    const target = after(({ condition, inbox }) =>
      inbox.filter(
        ({ from, to }) => condition === 'paused' && !isLinkCut(state.partition, from, to),
      ),
    );
    return [{ transition: { kind: 'tick' }, target }];
  }
  if (!isLeft(state, environment, 'late')) return [];
  const late = after((own) => (isRunning(own) ? own.inbox : []));
  return [{ transition: { kind: 'late' }, target: late }];
}

/**
 * Drifting clocks tick one at a time. Two of them never differ by more than twice the drift, since each is within the drift of true time.
 */
export function clockTicks(turns: readonly Turn[], { drift }: Environment): Successors {
  if (drift === 0) return [];
  const isTooFast = (clock: Rising) =>
    turns.some(({ own }) => own.clock && distance(own.clock, clock) >= 2 * drift);
  return turns.flatMap((turn) => {
    const { clock } = turn.own;
    if (clock === undefined || isTooFast(clock)) return [];
    const transition = { kind: 'clock tick', process: String(turn.process.id) } as const;
    return [{ transition, target: withProcess(turn, { clock: clock.next }) }];
  });
}

const distance = (from: Rising, to: Rising) => Rising.numberOf(to) - Rising.numberOf(from);

/** The current partition heals. If there is none, any partition that the spec allows may begin. */
export function partitions(
  protocol: ProtocolInstance,
  state: ProtocolState,
  environment: Environment,
): Successors {
  if (state.partition !== null)
    return [{ transition: { kind: 'heal' }, target: { ...state, partition: null } }];
  if (!isLeft(state, environment, 'partition')) return [];
  return cutsOf(protocol, environment).map((partition) => ({
    transition: { kind: 'partition', ...partition },
    target: { ...state, partition },
  }));
}

/** Every possible partition. Of several that cut the same links, only the first is included. */
export function cutsOf(
  { processes }: ProtocolInstance,
  { partitioning, partitions }: Environment,
): readonly Cut[] {
  const names = processes
    .filter(({ roleName }) => isAmong(roleName, partitioning))
    .map(({ id }) => String(id));
  const twoSided = subsetsOf(names).map((away): Cut => ({ away, links: 'both' }));
  const oneSided = names.flatMap((name): Cut[] => [
    { away: [name], links: 'out' },
    { away: [name], links: 'in' },
  ]);
  const cuts = [
    ...(partitions === 'one-way' ? [] : twoSided),
    ...(partitions === 'symmetric' ? [] : oneSided),
  ];
  const byLinks = new Map<string, Cut>();
  for (const cut of cuts) {
    const links = processes.flatMap(({ id: from }) =>
      processes.flatMap(({ id: to }) => (isLinkCut(cut, from, to) ? [`${from}>${to}`] : [])),
    );
    if (links.length > 0 && !byLinks.has(links.join())) byLinks.set(links.join(), cut);
  }
  return [...byLinks.values()];
}

/** Every subset, in the order of binary counting. */
function subsetsOf(names: readonly string[]): readonly (readonly string[])[] {
  const subsets: (readonly string[])[] = [[]];
  for (const name of names) subsets.push(...subsets.map((some) => [...some, name]));
  return subsets;
}
