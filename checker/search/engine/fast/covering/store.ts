/**
 * The visited set and the queue of the search for `network: 'any'`. A state covers another if it has the same local states (anchors) and
 * history, at least its messages, and no more faults. Covered states are dropped, since they can reach nothing new. A node is a process
 * with a local state, a move is a step of one process, and a draft is a state under construction.
 */

import { BucketQueue } from '../guided/bucket-queue.ts';
import { internPair, pairInterner } from '../memo/pair-interner.ts';
import type { CoveringContents, Draft } from './draft.ts';
import type { LocalMove } from './local-graph.ts';
import type { SymmetryGroup } from './symmetry-group.ts';

/** How a state was reached: by a move from a stored state, or as the initial state with this index. */
type CoveringOrigin = { readonly parent: CoveringState; readonly move: LocalMove } | number;

export interface CoveringState extends CoveringContents {
  readonly origin: CoveringOrigin;
  /** The permutation that was applied to the result of the move. */
  readonly permutation: number;
  /** The number of moves that led to it. */
  readonly depth: number;
  isCovered: boolean;
  /** Once it has been expanded, the set of nodes of each process. */
  sets: readonly number[] | undefined;
}

/** The covering states of one search, one for each orbit, and the queue of those to expand. */
export class CoveringStore {
  /** The number of states that were ever stored, and of those that no later one covers. */
  stored = 0;
  uncovered = 0;
  queued = 0;
  depth = 0;
  /** The uncovered states, by the id of their history and anchors. */
  readonly #buckets = [] as (CoveringState[] | undefined)[];
  readonly #keys = pairInterner();
  readonly #all: CoveringState[] = [];
  readonly #queue = new BucketQueue((size) => size - 1);
  readonly #group: SymmetryGroup;

  constructor(group: SymmetryGroup) {
    this.#group = group;
  }

  get states(): readonly CoveringState[] {
    return this.#all;
  }

  /** The next state to expand, if there is one. */
  pop(): CoveringState | undefined {
    while (this.queued > 0) {
      this.queued--;
      const state = this.#all[this.#queue.pop()]!;
      if (!state.isCovered) return state;
    }
    return undefined;
  }

  /** Stores a draft unless a stored state covers it, and marks those that it covers. The draft becomes an image of itself. */
  add(draft: Draft, origin: CoveringOrigin): void {
    const { history, permutations } = this.#group.minimalImageOf(draft.history);
    const { anchors, ties } = this.#minimalAnchors(draft.anchors, permutations);
    let key = internPair(this.#keys, 0, history);
    for (const anchor of anchors) key = internPair(this.#keys, key + 1, anchor);
    while (this.#buckets.length <= key) this.#buckets.push(undefined);
    const bucket = this.#buckets[key] ?? [];
    const { messages, crashes, restarts } = draft;
    const covered: CoveringState[] = [];
    const permutation = ties.at(-1)!;
    for (const tie of bucket.length === 0 ? [permutation] : ties) {
      if (tie !== 0)
        draft.replace(
          anchors,
          messages.map((message) => this.#group.messages.of(message, tie)),
        );
      if (isCoveredIn(bucket, draft, covered)) return;
    }
    const state: CoveringState = {
      anchors,
      history,
      messages: draft.messages.toSorted((a, b) => a - b),
      crashes,
      restarts,
      origin,
      permutation,
      depth: typeof origin === 'number' ? 0 : origin.parent.depth + 1,
      isCovered: false,
      sets: undefined,
    };
    for (const weaker of covered) weaker.isCovered = true;
    const remaining = covered.length === 0 ? bucket : bucket.filter(({ isCovered }) => !isCovered);
    this.uncovered += remaining.length + 1 - bucket.length;
    this.#buckets[key] = [state, ...remaining];
    this.depth = Math.max(this.depth, state.depth);
    // Early local states come first, so that a state is usually covered before it is expanded.
    const rank = anchors.reduce((sum, anchor) => sum + draft.classes.depthOf(anchor), 0);
    this.#queue.push(this.stored++, rank || state.depth);
    this.#all.push(state);
    this.queued++;
  }

  /** The minimal image of some anchors under some permutations, and the permutations that give it, in ascending order. */
  #minimalAnchors(anchors: readonly number[], permutations: readonly number[]) {
    const { elements, nodes } = this.#group;
    if (permutations.length === 1 && permutations[0] === 0) return { anchors, ties: permutations };
    let ties = permutations;
    const minimal = anchors.map((_, process) => {
      let min = Infinity;
      let best: number[] = [];
      for (const tie of ties) {
        const image = nodes.of(anchors[elements[tie]!.from[process]!]!, tie);
        if (image < min) [min, best] = [image, []];
        if (image === min) best.push(tie);
      }
      ties = best;
      return min;
    });
    return { anchors: minimal, ties };
  }
}

/**
 * Whether one of some states with the draft's anchors and history covers it: it has all of its messages, and has used no more faults.
 * @param covered receives the states that the draft covers
 */
function isCoveredIn(bucket: readonly CoveringState[], draft: Draft, covered: CoveringState[]) {
  for (const state of bucket) {
    let shared = 0;
    for (const message of state.messages) if (draft.has(message)) shared++;
    if (shared === draft.messages.length && hasNoMoreFaults(state, draft)) return true;
    if (shared === state.messages.length && hasNoMoreFaults(draft, state)) covered.push(state);
  }
  return false;
}

const hasNoMoreFaults = (a: CoveringContents, b: CoveringContents): boolean =>
  a.crashes <= b.crashes && a.restarts <= b.restarts;
