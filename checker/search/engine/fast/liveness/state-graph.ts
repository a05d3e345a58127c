import { BEYOND, type Graph } from '../../../liveness/graph.ts';
import { type GrowingInts, growingInts, widen } from '../memo/growing-ints.ts';
import { INFO, MOST_EXPANDED, ORIGIN } from '../search/expander.ts';
import type { Search } from '../search/search.ts';

/**
 * Builds the graph of the first states that a search has found, by expanding them again. A transition leads to BEYOND if a bound
 * cut it or its target is none of them. Yields now and then.
 * @param size the number of states
 * @param isWanted whether the graph needs the transitions from a state
 */
export function* stateGraph(
  search: Search,
  size: number,
  isWanted: (state: number) => boolean,
): Generator<void, Graph, void> {
  const { initial, orbits } = search.compiled;
  const index = new StateIndex(search, size);
  const roots = initial.map((state) =>
    index.numberOf(search.keyOf(orbits?.representativeOf(state) ?? state), 0),
  );
  const edges = new Edges(search, index);
  const starts = new Int32Array(size + 1);
  orbits?.noteRises();
  let block: number[] = [];
  for (let state = 0; state < size; state++) {
    if (isWanted(state)) block.push(state);
    if (block.length < MOST_EXPANDED && state < size - 1) continue;
    yield* edges.add(block, starts);
    block = [];
  }
  // The other states have no transitions.
  for (let state = 0; state < size; state++)
    starts[state + 1] = Math.max(starts[state]!, starts[state + 1]!);
  return {
    ...{ size, starts, ...edges.ints },
    roots: Int32Array.from(new Set(roots.filter((root) => root >= 0))),
  };
}

/** The transitions so far: for each its target, its label, and the rising numbers that it raises, as bits. */
class Edges {
  #count = 0;
  readonly #targets: GrowingInts = growingInts(1 << 12);
  readonly #labels: GrowingInts = growingInts(1 << 12);
  readonly #rises: GrowingInts = growingInts(1 << 12);
  readonly #search: Search;
  readonly #index: StateIndex;

  constructor(search: Search, index: StateIndex) {
    this.#search = search;
    this.#index = index;
  }

  get ints() {
    const [targets, labels, rises] = [this.#targets.data, this.#labels.data, this.#rises.data];
    return { targets, labels, ...(this.#search.compiled.orbits && { rises }) };
  }

  /** Adds the transitions from some states, and writes the end of those of each into `ends[state + 1]`. */
  *add(block: readonly number[], ends: Int32Array): Generator<void, void, void> {
    const { expander } = this.#search;
    this.#search.load(block);
    expander.begin(block.length);
    for (let at = 0; at < block.length; ) {
      const to = expander.findAgain(at);
      let next = 0;
      for (; at < to; at++) {
        next = this.#addSuccessors(block[at]!, at, next);
        if (expander.hasCut)
          for (const label of expander.cutLabelsAt(at)) this.#push(BEYOND, label, 0);
        ends[block[at]! + 1] = this.#count;
      }
      yield;
    }
  }

  /** Adds the successors of a state from number `next` on. Returns the number of the first one of another state. */
  #addSuccessors(state: number, at: number, next: number): number {
    const { expander } = this.#search;
    const { infos, keys } = expander;
    let successor = next;
    for (; infos[INFO * successor + ORIGIN] === at; successor++) {
      const target = this.#index.numberOf(keys, successor);
      const rises = expander.risesAt(successor);
      // Stuttering does not matter for liveness.
      if (target !== state || rises > 0)
        this.#push(target < 0 ? BEYOND : target, expander.labelOf(successor), rises);
    }
    return successor;
  }

  #push(target: number, label: number, rises: number): void {
    const at = this.#count++;
    for (const ints of [this.#targets, this.#labels, this.#rises]) widen(ints, at + 1);
    this.#targets.data[at] = target;
    this.#labels.data[at] = label;
    this.#rises.data[at] = rises;
  }
}

/** Finds the numbers of the first states by their keys: a hash table of state numbers. */
class StateIndex {
  readonly #keys: Int32Array;
  readonly #mask: number;
  /** In each place the number of a state plus one, or 0. */
  readonly #places: Int32Array;

  constructor({ rows }: Search, size: number) {
    // Between one third and two thirds full.
    this.#mask = 2 ** Math.ceil(Math.log2(1.5 * size + 2)) - 1;
    this.#places = new Int32Array(this.#mask + 1);
    this.#keys = new Int32Array(4 * size);
    for (let number = 0; number < size; number++) {
      this.#keys.set(rows.keyOf(number), 4 * number);
      this.#places[this.#placeOf(this.#keys, number)] = number + 1;
    }
  }

  /** The number of the state with a key; -1 if it is none of them. @param at which of the keys */
  numberOf(keys: Int32Array, at: number): number {
    return this.#places[this.#placeOf(keys, at)]! - 1;
  }

  /** The place of a key, or the free place where it belongs. */
  #placeOf(keys: Int32Array, at: number): number {
    const own = this.#keys;
    for (let place = keys[4 * at]! & this.#mask; ; place = (place + 1) & this.#mask) {
      const number = this.#places[place]! - 1;
      if (number < 0) return place;
      let lane = 0;
      while (lane < 4 && own[4 * number + lane] === keys[4 * at + lane]) lane++;
      if (lane === 4) return place;
    }
  }
}
