/**
 * Turns a finding of the search for `network: 'any'` into a real execution for the trace. That search merges equivalent messages, applies
 * symmetry, and skips the moves that no other process can notice (silent moves), so this file undoes all three.
 */

import type { ProtocolParts } from '../compiled-model.ts';
import type { CoveringContents } from './draft.ts';
import type { Histories } from './histories.ts';
import type { LocalGraph, LocalMove } from './local-graph.ts';
import { DEAD, type MessageClasses } from './message-classes.ts';
import type { CoveringState } from './store.ts';
import type { SymmetryGroup } from './symmetry-group.ts';

/**
 * A goal within a state of the search: a move to take there, a move to enable, or some local states (nodes) to reach. A move is a step of
 * one process, and a state's anchors are the nodes at which its silent moves start.
 */
export interface ExecutionTarget {
  readonly state: CoveringState;
  readonly take?: LocalMove;
  readonly enable?: LocalMove;
  readonly nodes?: readonly number[];
}

/** An execution without reductions: the index of its initial state, and the labels of its transitions. */
export interface ConcreteExecution {
  readonly start: number;
  readonly labels: readonly number[];
}

/** The data that is needed to undo the reductions. */
export interface Reductions {
  readonly parts: ProtocolParts;
  readonly graph: LocalGraph;
  readonly group: SymmetryGroup;
  readonly histories: Histories;
  readonly classes: MessageClasses;
  readonly initial: readonly CoveringContents[];
  /** The maximum length of a silent path within a covering state. */
  readonly maxDepth: number;
}

/** Equivalent messages may have endless chains of replies, which the search ends by merging them. */
const MAX_ROUNDS = 100;

/** The execution that leads to a target; undefined if there is none, because the search has merged messages that are not equivalent. */
export function executionTo(
  target: ExecutionTarget,
  reductions: Reductions,
): ConcreteExecution | undefined {
  const states = [target.state];
  let { origin } = target.state;
  for (; typeof origin !== 'number'; origin = origin.parent.origin) states.unshift(origin.parent);
  const unfolding = new Unfolding(reductions, origin);
  for (const { origin, permutation } of states) {
    if (typeof origin !== 'number' && !unfolding.follow(origin.move)) return undefined;
    unfolding.permute(permutation);
  }
  const { take, enable, nodes = [] } = target;
  const last = take ?? enable;
  if (last !== undefined && !unfolding.end(last, take !== undefined)) return undefined;
  return nodes.every((node) => unfolding.goTo(node)) ? unfolding.execution() : undefined;
}

/** Follows a path of covering states with real messages, and fills in the silent moves. */
class Unfolding {
  readonly #reductions: Reductions;
  readonly #start: number;
  readonly #nodes: number[];
  #history: number;
  readonly #moves: LocalMove[] = [];
  /** For each message that has been sent, the index of the first move that sent it, or -1. */
  readonly #senders: Map<number, number>;
  /** The message that must still be in flight at the end, or -1. */
  #pendingMessage = -1;
  /** The permutations that have been applied to the stored states so far, the latest first. */
  readonly #permutations: number[] = [];

  constructor(reductions: Reductions, start: number) {
    const { anchors, history, messages } = reductions.initial[start]!;
    this.#reductions = reductions;
    this.#start = start;
    this.#nodes = [...anchors];
    this.#history = history;
    this.#senders = new Map(messages.map((message) => [message, -1]));
    this.#saturate();
  }

  permute(permutation: number): void {
    if (permutation !== 0)
      this.#permutations.unshift(this.#reductions.group.inverseOf(permutation));
  }

  /** Takes a real move that stands for a stored one, and sends equivalent messages. Returns false if there is none. */
  follow(stored: LocalMove): boolean {
    const { graph, group, classes } = this.#reductions;
    const move = this.#matchingMoves(stored).find(({ to, effect }) => {
      const after = this.#nodes.with(graph.processOf(to), to);
      const classOf = (message: number) => classes.of(after[graph.receiverOf(message)]!, message);
      const sent = new Set([DEAD, ...[...effect.sends, ...this.#senders.keys()].map(classOf)]);
      return stored.effect.sends.every((message) =>
        sent.has(classOf(this.#unpermute(group.messages, message))),
      );
    });
    if (move !== undefined) this.#take(move);
    return move !== undefined;
  }

  /** Ends with a real move that stands for a stored one, or just before it. Returns false if there is none. */
  end(stored: LocalMove, isTaken: boolean): boolean {
    const [move] = this.#matchingMoves(stored);
    if (move === undefined) return false;
    // It is the crash that violates or witnesses (decides) a step property, and not the restart that follows it.
    if (isTaken) this.#take({ ...move, labels: move.labels.slice(0, 1) });
    else this.#pendingMessage = move.message;
    return true;
  }

  /** Goes to the source of a stored move, and returns the real moves that differ from it at most in their messages. */
  #matchingMoves({ from, to, effect, decides, failure }: LocalMove): readonly LocalMove[] {
    const { nodes, events } = this.#reductions.group;
    if (!this.goTo(from)) return [];
    return this.#enabledAt(this.#unpermute(nodes, from)).filter(
      (move) =>
        move.to === this.#unpermute(nodes, to) &&
        move.effect.event === this.#unpermute(events, effect.event) &&
        move.effect.fault === effect.fault &&
        `${move.decides} ${!move.failure}` === `${decides} ${!failure}`,
    );
  }

  /** Takes a shortest silent path to a stored node. Returns false if there is none. */
  goTo(stored: number): boolean {
    const { graph, group, histories, maxDepth } = this.#reductions;
    const target = this.#unpermute(group.nodes, stored);
    const paths = new Map<number, readonly LocalMove[]>([
      [this.#nodes[graph.processOf(target)]!, []],
    ]);
    for (const [node, path] of paths) {
      if (node === target) {
        for (const move of path) this.#take(move);
        return true;
      }
      for (const move of path.length < maxDepth ? this.#enabledAt(node) : []) {
        const { to, effect } = move;
        if (!paths.has(to) && !effect.fault && histories.keeps(this.#history, effect.event))
          paths.set(to, [...path, move]);
      }
    }
    return false;
  }

  /** The moves so far, without those that only send what nobody receives. A message is duplicated if its last copy is needed again. */
  execution(): ConcreteExecution {
    const { parts, graph, initial } = this.#reductions;
    const needed = new Set([this.#senders.get(this.#pendingMessage)]);
    for (const [index, { from, to, effect, message }] of [...this.#moves.entries()].reverse())
      if (from !== to || effect.fault || needed.has(index))
        needed.add(index).add(this.#senders.get(message));
    const moves = this.#moves.filter((_, index) => needed.has(index));
    const inFlight = [...initial[this.#start]!.messages];
    const labels = moves.flatMap(({ from, message, effect, labels }, index) => {
      const isNeededAgain = () => {
        if (effect.sends.includes(message)) return false;
        const next = moves
          .slice(index + 1)
          .find((later) => later.message === message || later.effect.sends.includes(message));
        return next === undefined ? message === this.#pendingMessage : next.message === message;
      };
      const isLastCopy =
        message >= 0 && inFlight.indexOf(message) === inFlight.lastIndexOf(message);
      const isDuplicated = isLastCopy && isNeededAgain();
      if (message >= 0 && !isDuplicated) inFlight.splice(inFlight.indexOf(message), 1);
      inFlight.push(...effect.sends);
      if (!isDuplicated) return labels;
      const [process, local] = [graph.processOf(from), graph.localOf(from)];
      const copy = parts.local.inboxOnly('duplication', process, local, graph.envelopeOf(message));
      return [copy.label, ...labels];
    });
    return { start: this.#start, labels };
  }

  /** Undoes the permutations of the stored states. */
  #unpermute(images: SymmetryGroup['nodes'], id: number): number {
    return id < 0
      ? id
      : this.#permutations.reduce((image, inverse) => images.of(image, inverse), id);
  }

  #enabledAt(node: number): readonly LocalMove[] {
    const { graph } = this.#reductions;
    const inbox = [...this.#senders.keys()].filter(
      (message) => graph.receiverOf(message) === graph.processOf(node),
    );
    return [
      ...graph.spontaneousMoves(node),
      ...inbox.flatMap((message) => graph.deliveries(node, message)),
    ];
  }

  #take(move: LocalMove): void {
    const { graph, histories } = this.#reductions;
    this.#nodes[graph.processOf(move.to)] = move.to;
    this.#history = histories.after(this.#history, move.effect.event);
    this.#recordMove(move);
    this.#saturate();
  }

  #recordMove(move: LocalMove): void {
    for (const message of move.effect.sends)
      if (!this.#senders.has(message)) this.#senders.set(message, this.#moves.length);
    this.#moves.push(move);
  }

  /** Takes the moves that only send, as the search does. */
  #saturate(): void {
    for (let size = -1, rounds = 0; size < this.#senders.size && rounds < MAX_ROUNDS; rounds++) {
      size = this.#senders.size;
      for (const move of this.#nodes.flatMap((node) => this.#enabledAt(node)))
        if (
          move.from === move.to &&
          move.effect.sends.some((message) => !this.#senders.has(message))
        )
          this.#recordMove(move);
    }
  }
}
