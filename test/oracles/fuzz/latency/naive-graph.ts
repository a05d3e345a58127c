/**
 * The state graph of a random protocol, by the rules of the manual. Nothing here uses the checker. Unlike the checker, it keeps one list of
 * all messages in the order of sending, and gives each the time at which it was sent.
 */

import type { Graph } from '../old-numbers/naive-graph.ts';
import {
  type Cause,
  codeOf,
  type Effect,
  type Kind,
  type Local,
  type Protocol,
} from './random-protocol.ts';

interface Node extends Local {
  readonly status: 'up' | 'paused' | 'down' | 'byzantine';
  /** The ticks until its timer is due; -1 if it is not running. */
  readonly timer: number;
  readonly skew: number;
}

interface Message {
  readonly from: number;
  readonly to: number;
  readonly kind: Kind;
  readonly sentAt: number;
}

interface State {
  readonly now: number;
  readonly nodes: readonly Node[];
  readonly network: readonly Message[];
  /** The links that are cut, each as the digits of its sender and its receiver. */
  readonly cut: readonly string[];
  readonly spent: readonly string[];
}

/** A choice of the scheduler, among whose targets chance picks. The cause and the subject make its fairness class. */
interface Move {
  readonly cause: string;
  readonly subject: string;
  readonly targets: readonly State[];
}

const BLANK: Node = { phase: 0, mark: 0, status: 'up', timer: -1, skew: 0 };

const linkOf = ({ from, to }: Pick<Message, 'from' | 'to'>): string => `${from}${to}`;
const nameOf = (message: Message): string => linkOf(message) + message.kind;
const move = (cause: string, subject: unknown, target: State): Move => ({
  cause,
  subject: String(subject),
  targets: [target],
});
const withNode = (state: State, id: number, fields: Partial<Node>): State => ({
  ...state,
  nodes: state.nodes.with(id, { ...state.nodes[id]!, ...fields }),
});
const without = (state: State, message: Message): State => ({
  ...state,
  network: state.network.filter((other) => other !== message),
});
const advanced = (timer: number, by: number): number => (timer > 0 ? timer - by : timer);

class Rules {
  readonly #protocol: Protocol;

  constructor(protocol: Protocol) {
    this.#protocol = protocol;
  }

  get initial(): State {
    const { nodes } = this.#protocol;
    const blank = { now: 0, nodes: nodes.map(() => BLANK), network: [], cut: [], spent: [] };
    return nodes.reduce<State>((state, { first }, id) => this.#apply(state, id, first)[0]!, blank);
  }

  keyOf(state: State): string {
    const texts = state.network
      .toSorted((a, b) => Number(linkOf(a)) - Number(linkOf(b)))
      .map((message) => nameOf(message) + this.#ageOf(state, message));
    const network = this.#protocol.isFifo ? texts : texts.sort();
    const nodes = state.nodes.map((node) => Object.values(node).join());
    return [nodes, network, state.cut, state.spent.toSorted()].join('|');
  }

  movesOf(state: State): readonly Move[] {
    return [
      ...state.nodes.flatMap((_, id) => this.#movesOfNode(state, id)),
      ...state.network.flatMap((message) => this.#networkFaults(state, message)),
      ...this.#ticks(state),
      ...this.#partitions(state),
    ];
  }

  #ageOf({ now }: State, { sentAt }: Message): number {
    return Math.min(now - sentAt, this.#protocol.max);
  }

  #hasRoom({ network }: State, message: Message): boolean {
    const channel = network.filter((other) => linkOf(other) === linkOf(message));
    return channel.length < this.#protocol.capacity;
  }

  /** The move to a state by some faults, if their budgets allow it. */
  #fault(target: State, ...names: readonly string[]): readonly Move[] {
    const budgetOf = (name: string) => this.#protocol.faults[name] ?? 0;
    const isSpent = (name: string) =>
      target.spent.filter((other) => other === name).length >= budgetOf(name);
    const spent = [...target.spent, ...names.filter((name) => budgetOf(name) < Infinity)];
    return names.some(isSpent) ? [] : [move(names[0]!, '', { ...target, spent })];
  }

  #apply(state: State, id: number, { next, sends, durations }: Effect): readonly State[] {
    let after = withNode(state, id, next);
    for (const { to, kind } of sends) {
      const message = { from: id, to, kind, sentAt: state.now };
      if (this.#hasRoom(after, message)) after = { ...after, network: [...after.network, message] };
    }
    return durations.length === 0
      ? [after]
      : durations.map((timer) => withNode(after, id, { timer }));
  }

  /** Of equal messages, only the one that was sent first can arrive. */
  #canArrive(state: State, message: Message): boolean {
    const groupOf = this.#protocol.isFifo ? linkOf : nameOf;
    return (
      state.now - message.sentAt >= this.#protocol.min &&
      !state.cut.includes(linkOf(message)) &&
      state.network.find((other) => groupOf(other) === groupOf(message)) === message
    );
  }

  /** @param state without the timer or the message that causes the step */
  #react(state: State, id: number, cause: Cause, subject: string): readonly Move[] {
    const { effects, isDrawn } = this.#protocol.nodes[id]!.on[cause][state.nodes[id]!.phase]!;
    const name = { work: 'work', alarm: 'timer alarm', ping: 'deliver', pong: 'deliver' }[cause];
    if (effects.length === 0) return cause === 'work' ? [] : [move(name, subject, state)];
    const draws = effects.map((effect) => this.#apply(state, id, effect));
    return [
      ...(isDrawn ? [draws.flat()] : draws).map((targets) => ({ cause: name, subject, targets })),
      ...effects.flatMap((effect, index) =>
        draws[index]!.flatMap(() => this.#tornWrites(state, id, effect)),
      ),
    ];
  }

  #tornWrites(state: State, id: number, { next, sends }: Effect): readonly Move[] {
    const changed = (['phase', 'mark'] as const).filter((f) => next[f] !== state.nodes[id]![f]);
    const writes: Partial<Local>[] = [
      ...(changed.length === 2 ? changed.map((field) => ({ [field]: next[field] })) : []),
      ...(changed.length > 0 && sends.length > 0 ? [next] : []),
    ];
    return writes.flatMap((written) => {
      const down = withNode(state, id, { ...written, status: 'down', timer: -1 });
      return this.#fault(down, 'tornWrite', 'crash');
    });
  }

  #movesOfNode(state: State, id: number): readonly Move[] {
    const { status, timer } = state.nodes[id]!;
    const set = (fields: Partial<Node>) => withNode(state, id, fields);
    const arriving = state.network.filter((one) => one.to === id && this.#canArrive(state, one));
    const discards = arriving.map((one) => move('discard', nameOf(one), without(state, one)));
    if (status === 'byzantine') return [...discards, ...this.#lies(state, id)];
    if (status === 'down') {
      const restarts = this.#fault(set({ status: 'up', timer: 1 }), 'restart');
      return [...discards, ...restarts.map((restart) => ({ ...restart, subject: `${id}` }))];
    }
    const faults = this.#faultsOfRunning(state, id);
    if (status === 'paused') return [...faults, move('resume', id, set({ status: 'up' }))];
    return [
      ...faults,
      ...this.#react(state, id, 'work', `${id}`),
      ...(timer === 0 ? this.#react(set({ timer: -1 }), id, 'alarm', `${id}`) : []),
      ...arriving.flatMap((one) => this.#react(without(state, one), id, one.kind, nameOf(one))),
      ...this.#fault(set({ status: 'paused' }), 'pause'),
      ...this.#fault(set({ ...BLANK, status: 'byzantine' }), 'byzantine'),
    ];
  }

  #faultsOfRunning(state: State, id: number): readonly Move[] {
    const { timer, skew } = state.nodes[id]!;
    const set = (fields: Partial<Node>) => withNode(state, id, fields);
    const down = { status: 'down', timer: -1 } as const;
    return [
      ...this.#fault(set(down), 'crash'),
      ...this.#fault(set({ ...down, phase: 0, mark: 0 }), 'diskLoss', 'crash'),
      ...(timer > 0 ? this.#fault(set({ timer: timer - 1 }), 'jump') : []),
      ...[1, -1]
        .filter((by) => Math.abs(skew + by) <= this.#protocol.drift)
        .map((by) => move('drift', id, set({ skew: skew + by, timer: advanced(timer, by) }))),
    ];
  }

  /** A liar can forge a `pong` to a node, unless one that it has sent to that node since the last tick is still in flight. */
  #lies(state: State, from: number): readonly Move[] {
    return state.nodes.flatMap((_, to) => {
      const lie: Message = { from, to, kind: 'pong', sentAt: state.now };
      const isSent = state.network.some((m) => nameOf(m) === nameOf(lie) && m.sentAt === state.now);
      if (to === from || isSent) return [];
      return move('lie', from, { ...state, network: [...state.network, lie] });
    });
  }

  #networkFaults(state: State, message: Message): readonly Move[] {
    const { network } = state;
    const position = network.indexOf(message);
    const earlier = network.slice(0, position).filter((one) => linkOf(one) === linkOf(message));
    const isRepeat = (this.#protocol.isFifo ? earlier.slice(-1) : earlier).some(
      (one) => one.kind === message.kind && this.#ageOf(state, one) === this.#ageOf(state, message),
    );
    if (isRepeat) return [];
    const doubled = { ...state, network: network.toSpliced(position, 0, { ...message }) };
    return [
      ...this.#fault(without(state, message), 'loss'),
      ...(this.#hasRoom(state, message) ? this.#fault(doubled, 'duplication') : []),
    ];
  }

  #ticks(state: State): readonly Move[] {
    const { now, nodes, network, cut } = state;
    const isDue = ({ sentAt }: Message) => now >= sentAt + this.#protocol.max;
    const isCut = (message: Message) => cut.includes(linkOf(message));
    const statusAt = ({ to }: Message) => nodes[to]!.status;
    if (nodes.some(({ status, timer }) => status === 'up' && timer === 0)) return [];
    if (network.every(isDue) && nodes.every(({ timer }) => timer <= 0)) return [];
    const later = {
      ...state,
      now: now + 1,
      nodes: nodes.map((node) => ({ ...node, timer: advanced(node.timer, 1) })),
      network: network.filter((one) => !isDue(one) || ['up', 'paused'].includes(statusAt(one))),
    };
    if (network.some((one) => isDue(one) && !isCut(one) && statusAt(one) === 'up'))
      return this.#fault(later, 'late');
    return [move('tick', '', { ...later, network: later.network.filter((one) => !isCut(one)) })];
  }

  /** With at most three nodes, every partition separates one node from the others. */
  #partitions(state: State): readonly Move[] {
    if (state.cut.length > 0) return [move('heal', '', { ...state, cut: [] })];
    const ids = [...state.nodes.keys()];
    const cuts = ids.flatMap((id) => {
      const others = ids.filter((other) => other !== id);
      const outgoing = others.map((to) => linkOf({ from: id, to }));
      const incoming = others.map((from) => linkOf({ from, to: id }));
      return this.#protocol.isOneWay ? [outgoing, incoming] : [[...outgoing, ...incoming]];
    });
    return [...new Set(cuts.map((links) => links.sort().join()))].flatMap((links) =>
      this.#fault({ ...state, cut: links.split(',') }, 'partition'),
    );
  }
}

/** The graph of a protocol and the number of its transitions; undefined if it has more than `maxStates`. */
export function graphOf(protocol: Protocol, maxStates: number) {
  const rules = new Rules(protocol);
  const states: State[] = [];
  const [ids, subjects] = [new Map<string, number>(), new Map<string, number>()];
  const idOf = (state: State): number => {
    const key = rules.keyOf(state);
    if (!ids.has(key)) ids.set(key, states.push(state) - 1);
    return ids.get(key)!;
  };
  idOf(rules.initial);
  const graph: Graph[number][] = [];
  let transitions = 0;
  for (const [id, state] of states.entries()) {
    if (states.length > maxStates || state.network.length > 8) return undefined;
    const edges = rules.movesOf(state).map(({ cause, subject, targets }) => {
      transitions += targets.length;
      if (!subjects.has(subject)) subjects.set(subject, subjects.size);
      // An outcome that changes nothing is no step, so it neither satisfies fairness nor leaves a loop.
      const others = targets.map(idOf).filter((target) => target !== id);
      return { cause, subject: subjects.get(subject)!, targets: others, isSure: true };
    });
    graph.push({ code: codeOf(state.nodes), edges: edges.filter((one) => one.targets.length > 0) });
  }
  return { graph, transitions };
}
