/**
 * Part of the search for `network: 'any'`, in which every sent message stays deliverable. A move of a process is silent if it sends nothing
 * new and no other process can notice it. One search state stands for all local states (nodes) that each process reaches silently from a
 * starting node (its anchor). This file computes these closures, which spares the search their interleavings. A move's effect is what
 * others can notice: its messages, history event and fault.
 */

import { checkDeadline } from '../../limits/deadline.ts';
import { internPair, pairInterner } from '../memo/pair-interner.ts';
import type { Draft } from './draft.ts';
import { type LocalGraph, type LocalMove, type MoveEffect, NO_EFFECT } from './local-graph.ts';
import type { Discoveries } from './message-classes.ts';
import type { NodeSets } from './node-sets.ts';

/** The nodes that a process reaches from its anchor by silent moves, and its other moves from there. */
export interface Closure {
  /** An id in `NodeSets`. */
  readonly set: number;
  /** The moves that lead to other covering states. */
  readonly exits: readonly LocalMove[];
  /** The moves that violate or witness (decide) a step property, or in which a function throws. */
  readonly decisive: readonly LocalMove[];
}

/** A decision tree over the effects that a closure depends on. */
type Memo =
  | Closure
  | { readonly effect: MoveEffect; silent: Memo | undefined; visible: Memo | undefined };

/** The memo is cleared when it has this many effects and exits. */
const MAX_MEMO_SIZE = 2 ** 22;

/** The maximum number of nodes that are visited to find the exits that others make redundant. */
const MAX_COMPARED = 500;

/** Computes the closures of the processes in the state that is being expanded. They are memoised by anchor, by inbox and by the effects that are silent. */
export class Closures {
  /** Every move of a closure so far, for the coverage of actions and bounds. */
  readonly usedMoves = new Set<LocalMove>();
  readonly discoveries: Discoveries = { nodes: new Set(), messages: new Set(), active: new Set() };
  readonly #graph: LocalGraph;
  readonly #draft: Draft;
  readonly #sets: NodeSets;
  readonly #maxSize: number;
  #maxDepth = 0;
  #keys = pairInterner();
  #memos = new Map<number, Memo>();
  #size = 0;

  /** @param maxSize silent paths may branch without end, as when duplicates fill a queue, so a closure with more nodes sets `maxDepth` to 0 */
  constructor(graph: LocalGraph, draft: Draft, sets: NodeSets, maxSize: number) {
    this.#graph = graph;
    this.#draft = draft;
    this.#sets = sets;
    this.#maxSize = maxSize;
  }

  /** After this many silent moves, the next one counts as an exit. At 0, every move that changes a local state does. */
  get maxDepth(): number {
    return this.#maxDepth;
  }

  set maxDepth(moves: number) {
    this.#maxDepth = moves;
    this.#clear();
  }

  of(process: number): Closure {
    if (this.#size > MAX_MEMO_SIZE) this.#clear();
    const draft = this.#draft;
    const anchor = draft.anchors[process]!;
    const inbox: number[] = [];
    let key = internPair(this.#keys, 0, anchor);
    for (const message of draft.messages) {
      if (this.#graph.receiverOf(message) !== process) continue;
      inbox.push(message);
      key = internPair(this.#keys, key + 1, message);
    }
    let memo = this.#memos.get(key);
    while (memo !== undefined && 'effect' in memo)
      memo = draft.isSilent(memo.effect) ? memo.silent : memo.visible;
    if (memo !== undefined) return memo;
    const dependencies = new Map<MoveEffect, boolean>();
    const closure = this.#compute(anchor, inbox, dependencies);
    if (closure === undefined) {
      this.maxDepth = 0;
      return this.of(process);
    }
    this.#memos.set(key, withEntry(this.#memos.get(key), [...dependencies], closure));
    this.#size += dependencies.size + closure.exits.length + inbox.length;
    for (const { sends } of dependencies.keys())
      for (const message of sends) this.discoveries.messages.add(message);
    if (closure.exits.length > 0) this.discoveries.active.add(process);
    return closure;
  }

  #clear(): void {
    this.#keys = pairInterner();
    this.#memos = new Map();
    this.#size = 0;
  }

  /**
   * @param dependencies receives each effect that the result depends on, with whether it is silent
   * @returns undefined if the closure is too large
   */
  #compute(
    anchor: number,
    inbox: readonly number[],
    dependencies: Map<MoveEffect, boolean>,
  ): Closure | undefined {
    const depths = new Map([[anchor, 0]]);
    const visibleMoves = new Map<MoveEffect, LocalMove[]>();
    const [exits, decisive]: [LocalMove[], LocalMove[]] = [[], []];
    const visit = (move: LocalMove) => {
      const { from, to, effect } = move;
      this.usedMoves.add(move);
      if (move.decides.length > 0 || move.failure) decisive.push(move);
      if (effect !== NO_EFFECT && !dependencies.has(effect))
        dependencies.set(effect, this.#draft.isSilent(effect));
      if (dependencies.get(effect) === false)
        visibleMoves.get(effect)?.push(move) ?? visibleMoves.set(effect, [move]);
      else if (depths.has(to)) return;
      else if (depths.get(from)! < this.#maxDepth) depths.set(to, depths.get(from)! + 1);
      else exits.push(move);
    };
    for (const node of depths.keys()) {
      checkDeadline();
      this.#forEachMove(node, inbox, visit);
      if (depths.size > this.#maxSize) return undefined;
    }
    for (const node of depths.keys()) this.discoveries.nodes.add(node);
    // The moves of a node that may be silent after an exit. They are listed once, since many exits have the same target.
    const silentMoves = new Map<number, readonly LocalMove[]>();
    const silentMovesAt = (node: number) => {
      if (silentMoves.has(node)) return silentMoves.get(node)!;
      const moves: LocalMove[] = [];
      this.#forEachMove(node, inbox, (move) => {
        if (move.to !== node && (move.effect === NO_EFFECT || dependencies.has(move.effect)))
          moves.push(move);
      });
      silentMoves.set(node, moves);
      return moves;
    };
    for (const moves of visibleMoves.values())
      exits.push(
        ...(moves.length > 1 && this.#maxDepth > 0
          ? withoutRedundantMoves(moves, silentMovesAt, dependencies)
          : moves),
      );
    return { set: this.#sets.idOf([...depths.keys()]), exits, decisive };
  }

  #forEachMove(node: number, inbox: readonly number[], visit: (move: LocalMove) => void): void {
    for (const move of this.#graph.spontaneousMoves(node)) visit(move);
    for (const message of inbox)
      for (const move of this.#graph.deliveries(node, message)) visit(move);
  }
}

/** Of some moves with one effect, those whose target no earlier target reaches silently once the effect has happened. */
function withoutRedundantMoves(
  moves: readonly LocalMove[],
  movesAt: (node: number) => readonly LocalMove[],
  dependencies: ReadonlyMap<MoveEffect, boolean>,
): readonly LocalMove[] {
  const { effect: sharedEffect } = moves[0]!;
  const isSilent = (effect: MoveEffect) =>
    effect === sharedEffect
      ? sharedEffect.event < 0 && !sharedEffect.fault
      : effect === NO_EFFECT || dependencies.get(effect);
  const pendingTargets = new Set(moves.map(({ to }) => to));
  const reached = new Set<number>();
  return moves.filter((move) => {
    if (!pendingTargets.delete(move.to)) return false;
    for (
      const stack = [move.to];
      stack.length > 0 && pendingTargets.size > 0 && reached.size < MAX_COMPARED;
    )
      for (const { to, effect } of movesAt(stack.pop()!))
        if (!reached.has(to) && isSilent(effect)) {
          reached.add(to);
          pendingTargets.delete(to);
          stack.push(to);
        }
    return true;
  });
}

/** Adds a path to a decision tree, and returns its root. */
function withEntry(
  root: Memo | undefined,
  path: readonly [MoveEffect, boolean][],
  closure: Closure,
) {
  const nodeAt = (index: number): Memo =>
    index === path.length
      ? closure
      : { effect: path[index]![0], silent: undefined, visible: undefined };
  const first = root ?? nodeAt(0);
  for (let memo = first, index = 0; 'effect' in memo; index++) {
    const branch: 'silent' | 'visible' = path[index]![1] ? 'silent' : 'visible';
    const next: Memo = memo[branch] ?? nodeAt(index + 1);
    memo[branch] = next;
    memo = next;
  }
  return first;
}
