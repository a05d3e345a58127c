/**
 * Decides whether some atoms that a cell admits really occur together. It searches backwards, through sets of atoms that suffice to reach
 * them. The cells rule out nearly every set that is not reachable, so there are few dead ends.
 */

import { addTo, getOrCreate } from '../../../language/collections.ts';
import { BucketQueue } from '../../fast-engine/guided/bucket-queue.ts';
import { checkDeadline } from '../../limits/deadline.ts';
import type { PathState } from '../execution.ts';
import type { GraphStep, LocalGraph } from '../local-graph.ts';
import type { SymmetryGroup } from '../symmetry-group.ts';
import { atomsAfter, atomsBefore, idIn, imageOf, isMessage, nodeAtom } from './atoms.ts';
import type { Cell } from './cell.ts';
import type { Start } from './cell-graph.ts';
import type { Work } from './work.ts';

/** Some atoms in a cell, in ascending order, and how the first goal is reached from them. */
interface Goal {
  readonly cell: Cell;
  readonly atoms: readonly number[];
  /** The number of steps that follow within the cell. */
  readonly steps: number;
  readonly next?: { readonly step: GraphStep; readonly permutation: number; readonly goal: Goal };
}

/** Early cells come first, and within a cell the goals that need few messages. */
const rankOf = ({ cell, atoms, steps }: Goal): number =>
  16 * cell.depth + 2 * atoms.filter(isMessage).length + steps;

const ascending = (atoms: Iterable<number>): number[] => [...atoms].sort((a, b) => a - b);

/** No execution has the atoms (`refuted`), every path to them needs an early reply that is only `assumed`, or it is `too hard` to tell. */
export type NoPath = 'refuted' | 'assumed' | 'too hard';

/** The goals of one search, without repetitions and without those that an earlier search has refuted. */
class Goals {
  readonly all: Goal[] = [];
  readonly #queue = new BucketQueue((size) => size - 1);
  readonly #seen = new Map<Cell, Set<string>>();
  readonly #refuted: Map<Cell, Set<string>>;
  #done = 0;

  constructor(refuted: Map<Cell, Set<string>>) {
    this.#refuted = refuted;
  }

  addAll(goals: Iterable<Goal>): void {
    for (const goal of goals) {
      const key = goal.atoms.join();
      const keys = getOrCreate(this.#seen, goal.cell, () => new Set());
      if (keys.has(key) || this.#refuted.get(goal.cell)?.has(key)) continue;
      keys.add(key);
      this.#queue.push(this.all.push(goal) - 1, rankOf(goal));
    }
  }

  /** Takes the goals from the queue, including those that are added meanwhile. */
  *open(): Generator<Goal> {
    for (; this.#done < this.all.length; this.#done++) yield this.all[this.#queue.pop()]!;
  }

  refute(): void {
    for (const { cell, atoms } of this.all)
      getOrCreate(this.#refuted, cell, () => new Set()).add(atoms.join());
  }
}

export class BackwardSearch {
  readonly #graph: LocalGraph;
  readonly #group: SymmetryGroup;
  readonly #work: Work;
  readonly #starts: readonly Start[];
  /** For each cell, the keys of the goals that no execution reaches. */
  readonly #refuted = new Map<Cell, Set<string>>();
  /** For each cell, its steps by the atoms that they add. */
  readonly #producers = new Map<Cell, Map<number, GraphStep[]>>();
  /** The number of steps that the current search has tried. */
  #tries = 0;

  constructor(
    { graph, group, work }: { graph: LocalGraph; group: SymmetryGroup; work: Work },
    starts: readonly Start[],
  ) {
    this.#graph = graph;
    this.#group = group;
    this.#work = work;
    this.#starts = starts;
  }

  /** The end of a path to some atoms in a saturated cell, or else the reason why there is none to show. */
  pathTo(cell: Cell, atoms: readonly number[]): PathState | NoPath {
    const goals = new Goals(this.#refuted);
    goals.addAll([{ cell, atoms: ascending(atoms), steps: 0 }]);
    this.#tries = 1;
    const path = this.#search(goals, false);
    if (path !== 'refuted') return path;
    // Replies are assumed only once the real steps have led nowhere, so that no path contains an assumption.
    for (const goal of [...goals.all]) goals.addAll(this.#goalsAssuming(goal));
    const assumed = this.#search(goals, true);
    this.#work.spendOnRefuting(this.#tries);
    if (typeof assumed !== 'string') return 'assumed';
    if (assumed === 'refuted') goals.refute();
    return assumed;
  }

  #search(goals: Goals, mayAssume: boolean): PathState | 'refuted' | 'too hard' {
    const allowance = this.#work.backwardAllowance;
    for (const goal of goals.open()) {
      if (this.#tries > allowance) return 'too hard';
      checkDeadline();
      const start = this.#starts.find(
        (one) => one.cell === goal.cell && goal.atoms.every((atom) => one.atoms.includes(atom)),
      );
      if (start !== undefined) return pathFrom(start, goal);
      goals.addAll(this.#goalsWithin(goal));
      goals.addAll(this.#goalsBefore(goal));
      if (mayAssume) goals.addAll(this.#goalsAssuming(goal));
    }
    return 'refuted';
  }

  /** The goals that have a request in place of one of its early replies. */
  *#goalsAssuming({ cell, atoms, steps }: Goal): Generator<Goal> {
    for (const reply of atoms)
      for (const request of cell.assumed.get(reply) ?? []) {
        this.#tries++;
        const before = ascending(new Set(atoms.map((atom) => (atom === reply ? request : atom))));
        if (cell.admits(before)) yield { cell, atoms: before, steps: steps + 1 };
      }
  }

  /** The goals in the same cell from which a step leads to a goal. */
  *#goalsWithin(goal: Goal): Generator<Goal> {
    const { cell, steps } = goal;
    const producers = getOrCreate(this.#producers, cell, () => producersIn(cell));
    for (const step of goal.atoms.flatMap((atom) => producers.get(atom) ?? [])) {
      const atoms = this.#regress(goal.atoms, step, cell);
      if (atoms) yield { cell, atoms, steps: steps + 1, next: { step, permutation: 0, goal } };
    }
  }

  /** The goals in other cells from which a step leads to a goal. */
  *#goalsBefore(goal: Goal): Generator<Goal> {
    for (const { source, steps, permutations } of goal.cell.entrances)
      for (const permutation of permutations) {
        const inverse = this.#group.inverseOf(permutation);
        const after = goal.atoms.map((atom) => imageOf(this.#group, atom, inverse));
        for (const step of steps) {
          const atoms = this.#regress(after, step, source);
          if (atoms) yield { cell: source, atoms, steps: 0, next: { step, permutation, goal } };
        }
      }
  }

  /** The atoms that suffice before a step for some others to be there after it; undefined if the cell rules them out. */
  #regress(after: readonly number[], step: GraphStep, cell: Cell): number[] | undefined {
    this.#tries++;
    const process = this.#graph.processOf(step.to);
    for (const atom of after)
      if (
        !isMessage(atom) &&
        idIn(atom) !== step.to &&
        this.#graph.processOf(idIn(atom)) === process
      )
        return undefined;
    const added = atomsAfter(step);
    const before = [...atomsBefore(step), ...after.filter((atom) => !added.includes(atom))];
    return cell.admits(before) ? ascending(new Set(before)) : undefined;
  }
}

function producersIn({ steps = [] }: Cell): Map<number, GraphStep[]> {
  const producers = new Map<number, GraphStep[]>();
  for (const step of steps)
    for (const atom of atomsAfter(step))
      if (atom !== nodeAtom(step.from)) addTo(producers, atom, step);
  return producers;
}

function pathFrom(start: Start, first: Goal): PathState {
  const empty = { certificates: [], messages: [] };
  let state: PathState = { ...empty, origin: start.index, permutation: start.permutation };
  for (let { next } = first; next !== undefined; { next } = next.goal)
    state = { ...empty, origin: { parent: state, step: next.step }, permutation: next.permutation };
  return state;
}
