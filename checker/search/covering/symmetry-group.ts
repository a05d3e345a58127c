/**
 * Symmetry reduction for the search for `network: 'any'`: enumerates the permutations of interchangeable processes, and caches the images
 * of local states, messages and histories under them.
 */

import { getOrCreate, range } from '../../language/collections.ts';
import type { ProtocolParts } from '../fast-engine/compiled-model.ts';
import { findPair, pairTable, setPair } from '../fast-engine/memo/pair-table.ts';
import type { Histories } from './histories.ts';
import type { LocalGraph } from './local-graph.ts';

/** A representative is found by trying permutations, so a larger symmetry group is replaced by a subgroup. */
const MAX_SIZE = 720;

/** A permutation, as an earlier one followed by a transposition. Number 0 is the identity. */
interface Element {
  readonly parent: number;
  /** An id in the engine's `Permutations`. */
  readonly generator: number;
  /** The image of each symmetric id, which may be a process or a value. */
  readonly mapping: readonly number[];
  /** The image of each process, and its inverse. */
  readonly to: readonly number[];
  readonly from: readonly number[];
}

/** The images of one kind of id. Only transpositions touch values; all other images are composed from theirs. */
export class Images {
  readonly #group: SymmetryGroup;
  readonly #transposed: (id: number, generator: number) => number;
  readonly #byGenerator = pairTable();
  readonly #orbits: (Int32Array | undefined)[] = [];

  constructor(group: SymmetryGroup, transposed: (id: number, generator: number) => number) {
    this.#group = group;
    this.#transposed = transposed;
  }

  imageOf(id: number, permutation: number): number {
    if (permutation === 0) return id;
    while (this.#orbits.length <= id) this.#orbits.push(undefined);
    this.#orbits[id] ??= this.orbitOf(id);
    return this.#orbits[id][permutation]!;
  }

  /** The image under each permutation. */
  orbitOf(id: number): Int32Array {
    const { elements } = this.#group;
    const orbit = new Int32Array(elements.length).fill(id);
    for (let index = 1; index < elements.length; index++)
      orbit[index] = this.#applyGenerator(
        orbit[elements[index]!.parent]!,
        elements[index]!.generator,
      );
    return orbit;
  }

  /** The union of the orbits of some ids. */
  closureOf(ids: Iterable<number>): readonly number[] {
    const all = new Set(ids);
    for (const id of all)
      for (const generator of this.#group.generators) all.add(this.#applyGenerator(id, generator));
    return [...all];
  }

  #applyGenerator(id: number, generator: number): number {
    const cached = findPair(this.#byGenerator, id, generator);
    if (cached >= 0) return cached;
    const image = this.#transposed(id, generator);
    setPair(this.#byGenerator, id, generator, image);
    return image;
  }
}

/** The permutations by which a covering search reduces its states. Without symmetry, there is only the identity. */
export class SymmetryGroup {
  readonly generators: number[] = [];
  readonly elements: Element[];
  readonly nodes: Images;
  readonly messages: Images;
  readonly events: Images;
  readonly histories: Images;
  readonly #minimalImages = new Map<number, { history: number; permutations: readonly number[] }>();

  constructor({ symmetry }: ProtocolParts, graph: LocalGraph, histories: Histories) {
    const identity = range(0, graph.processes);
    const mapping = [...(symmetry?.permutations.domain.ids.keys() ?? [])];
    this.elements = [{ parent: 0, generator: 0, mapping, to: identity, from: identity }];
    // Only a symmetry has generators.
    const images = () => symmetry!.images;
    this.nodes = new Images(this, (node, generator) =>
      graph.node(
        images().process(graph.processOf(node), generator),
        images().local(graph.localOf(node), generator),
      ),
    );
    this.messages = new Images(this, (message, generator) =>
      graph.message(
        images().process(graph.receiverOf(message), generator),
        images().envelope(graph.envelopeOf(message), generator),
      ),
    );
    this.events = new Images(this, (event, generator) => images().events.image(event, generator));
    this.histories = new Images(this, (history, generator) => {
      const state = histories.vectorOf(history);
      const image = new Int32Array(state.length);
      symmetry!.states.imageOf(state, generator, image);
      return histories.idIn(image);
    });
    if (symmetry !== undefined) this.#generate(symmetry);
  }

  inverseOf(permutation: number): number {
    const { mapping } = this.elements[permutation]!;
    return this.elements.findIndex((element) =>
      mapping.every((idIndex, index) => element.mapping[idIndex] === index),
    );
  }

  /** The minimal image of a history, and the permutations that give it. */
  minimalImageOf(history: number): { history: number; permutations: readonly number[] } {
    return getOrCreate(this.#minimalImages, history, () => {
      const orbit = this.histories.orbitOf(history);
      const image = Math.min(...orbit);
      const permutations = [...orbit.keys()].filter((index) => orbit[index] === image);
      return { history: image, permutations };
    });
  }

  #generate({ permutations, images }: NonNullable<ProtocolParts['symmetry']>): void {
    let size = 1;
    for (const { start, end } of permutations.domain.ranges)
      for (let last = start + 1; last < end && size * (last - start + 1) <= MAX_SIZE; last++) {
        size *= last - start + 1;
        this.generators.push(permutations.transposition(last - 1, last));
      }
    const keys = new Set([this.elements[0]!.mapping.join()]);
    for (const [parent, element] of this.elements.entries())
      for (const generator of this.generators) {
        const mapping = element.mapping.map((idIndex) => permutations.to(generator, idIndex));
        if (keys.has(mapping.join())) continue;
        keys.add(mapping.join());
        const to = element.to.map((process) => images.process(process, generator));
        const from = to.map((_, index) => to.indexOf(index));
        this.elements.push({ parent, generator, mapping, to, from });
      }
  }
}
