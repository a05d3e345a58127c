/** Builds the product of a state graph and the Büchi automaton of a negated formula. A fair cycle in the product is a counterexample. */

import { range } from '../../language/collections.ts';
import type { Automaton, AutomatonMove } from './automaton.ts';
import {
  canStop,
  classesAt,
  type FairnessConstraints,
  type Graph,
  PRUNED,
  risesIn,
} from './graph.ts';
import type { Literal } from './recurrence.ts';

/** Evaluates the literals of a formula in the states and edges of a graph. */
export interface Valuation {
  now(literal: Literal, state: number): boolean;
  step(literal: Literal, edge: number): boolean;
}

/**
 * The synchronous product of a graph and an automaton. Acceptance is encoded as fairness: each eventuality is a class that is always
 * enabled, and is taken by the automaton's transitions that do not postpone it. The fair executions of the product are therefore
 * the fair executions that the automaton accepts.
 */
export interface Product {
  readonly graph: Graph;
  readonly fairness: FairnessConstraints;
  /** For each state of the product, the state of the graph and the state of the automaton. */
  readonly states: readonly number[];
  readonly automatonStates: readonly number[];
  /** For each transition of the product, the transition of the graph, or STUTTER. */
  readonly edges: readonly number[];
}

/** Replaces the index of a transition when an execution stays in its state. */
export const STUTTER = -1;

/** States expanded between two checks of the clock. */
const STATES_PER_YIELD = 2048;

/** Builds the reachable part of a product, nearest states first. Yields periodically. */
export function* buildProduct(
  graph: Graph,
  fairness: FairnessConstraints,
  automaton: Automaton,
  valuation: Valuation,
): Generator<void, Product, void> {
  const builder = new ProductBuilder(graph, fairness, automaton, valuation);
  for (let number = 0; number < builder.states.length; number++) {
    if (number % STATES_PER_YIELD === 0) yield;
    builder.expand(number);
  }
  return builder.product;
}

class ProductBuilder {
  readonly states: number[] = [];
  readonly #automatonStates: number[] = [];
  readonly #roots: Int32Array;
  readonly #starts: number[] = [];
  readonly #targets: number[] = [];
  readonly #labels: number[] = [];
  /** For each transition, the families of rising numbers whose minimum it raises, as bits. */
  readonly #rises: number[] = [];
  readonly #edges: number[] = [];
  /** The number of each product state plus one, indexed by the automaton's state and then the graph's. */
  readonly #numbers: Int32Array[] = [];
  readonly #labelTable: LabelTable;
  readonly #graph: Graph;
  readonly #fairness: FairnessConstraints;
  readonly #automaton: Automaton;
  readonly #valuation: Valuation;

  constructor(
    graph: Graph,
    fairness: FairnessConstraints,
    automaton: Automaton,
    valuation: Valuation,
  ) {
    this.#graph = graph;
    this.#fairness = fairness;
    this.#automaton = automaton;
    this.#valuation = valuation;
    this.#labelTable = new LabelTable(fairness, automaton.eventualities);
    this.#roots = Int32Array.from(graph.roots, (root) => this.#numberOf(root, 0));
  }

  /** Adds the transitions from a state of the product. */
  expand(number: number): void {
    const graph = this.#graph;
    const state = this.states[number]!;
    const moves = movesAt(this.#automaton, this.#valuation, state, this.#automatonStates[number]!);
    this.#starts.push(this.#edges.length);
    // An eventuality can be met everywhere.
    this.#add(PRUNED, STUTTER, []);
    for (let edge = graph.starts[state]!; edge < graph.starts[state + 1]!; edge++)
      this.#follow(state, edge, moves);
    if (!canStop(graph, this.#fairness, state)) return;
    for (const move of moves)
      if (move.changeLiterals.length === 0)
        this.#add(this.#numberOf(state, move.to), STUTTER, this.#postponed(move, state, STUTTER));
  }

  /** The eventualities that a transition of the automaton postpones when it reads a state and an edge from it. */
  #postponed(
    { postponed, recurrences }: AutomatonMove,
    state: number,
    edge: number,
  ): readonly number[] {
    const valuation = this.#valuation;
    const unmet = recurrences.filter(
      ({ stateLiterals, changeLiterals }) =>
        !stateLiterals.some((literal) => valuation.now(literal, state)) &&
        !(edge !== STUTTER && changeLiterals.some((literal) => valuation.step(literal, edge))),
    );
    return unmet.length === 0
      ? postponed
      : [...postponed, ...unmet.map(({ eventuality }) => eventuality)];
  }

  #follow(state: number, edge: number, moves: readonly AutomatonMove[]): void {
    // A fairness class is enabled where the graph enables it, whether or not the automaton has a transition.
    if (classesAt(this.#graph, this.#fairness, edge).length > 0) this.#add(PRUNED, edge);
    const target = this.#graph.targets[edge]!;
    if (target < 0) return;
    for (const move of moves)
      if (
        [...move.stepLiterals, ...move.changeLiterals].every((literal) =>
          this.#valuation.step(literal, edge),
        )
      )
        this.#add(this.#numberOf(target, move.to), edge, this.#postponed(move, state, edge));
  }

  /** @param postponed the eventualities that the automaton's transition postpones; omitted if the automaton has none */
  #add(target: number, edge: number, postponed?: readonly number[]): void {
    const label = edge === STUTTER ? -1 : this.#graph.labels[edge]!;
    this.#targets.push(target);
    this.#labels.push(this.#labelTable.idOf(label, postponed));
    this.#rises.push(edge === STUTTER ? 0 : risesIn(this.#graph, edge));
    this.#edges.push(edge);
  }

  #numberOf(state: number, automatonState: number): number {
    this.#numbers[automatonState] ??= new Int32Array(this.#graph.size);
    const numbers = this.#numbers[automatonState];
    if (numbers[state] === 0) {
      this.#automatonStates.push(automatonState);
      numbers[state] = this.states.push(state);
    }
    return numbers[state]! - 1;
  }

  get product(): Product {
    return {
      graph: {
        size: this.states.length,
        roots: this.#roots,
        starts: Int32Array.from([...this.#starts, this.#edges.length]),
        targets: Int32Array.from(this.#targets),
        labels: Int32Array.from(this.#labels),
        ...(this.#graph.rises && { rises: Int32Array.from(this.#rises) }),
      },
      fairness: this.#labelTable.fairness,
      states: this.states,
      automatonStates: this.#automatonStates,
      edges: this.#edges,
    };
  }
}

/** The transitions of an automaton that a state of the graph allows. */
export const movesAt = (
  { moves }: Automaton,
  valuation: Valuation,
  state: number,
  automatonState: number,
): readonly AutomatonMove[] =>
  moves[automatonState]!.filter(({ stateLiterals }) =>
    stateLiterals.every((literal) => valuation.now(literal, state)),
  );

/** The labels of a product: each is a label of the graph with the eventualities that are not postponed. */
class LabelTable {
  readonly #fairness: FairnessConstraints;
  readonly #eventualities: readonly number[];
  readonly #ids = new Map<string, number>();
  readonly #classesOf: (readonly number[])[] = [];

  constructor(fairness: FairnessConstraints, eventualities: number) {
    this.#fairness = fairness;
    this.#eventualities = range(0, eventualities);
  }

  /** @param postponed the eventualities that the automaton's transition postpones; omitted if the automaton has none */
  idOf(label: number, postponed: readonly number[] = this.#eventualities): number {
    const key = `${label} ${postponed.join()}`;
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    const { classesOf, strong } = this.#fairness;
    const fulfilled = this.#eventualities.filter((eventuality) => !postponed.includes(eventuality));
    const classes = [
      ...(classesOf[label] ?? []),
      ...fulfilled.map((eventuality) => strong.length + eventuality),
    ];
    this.#ids.set(key, this.#classesOf.length);
    return this.#classesOf.push(classes) - 1;
  }

  get fairness(): FairnessConstraints {
    const { strong, families = [] } = this.#fairness;
    return {
      classesOf: this.#classesOf,
      strong: [...strong, ...this.#eventualities.map(() => false)],
      families: [
        ...strong.map((_, fairClass) => families[fairClass] ?? 0),
        ...this.#eventualities.map(() => 0),
      ],
    };
  }
}
