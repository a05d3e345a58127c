import { SmallNumbers } from './small-numbers.ts';

/** The number of an initial state, then for each state on a path the number of the step from there, among all steps from that state. */
export type IndexPath = readonly number[];

/** States expanded between two entries of `#before`. */
const PIECE = 2 ** 10;

/** How each state was found: the number of the step that led to it, and for each expanded state how many were found from it. */
export class ParentPointers {
  readonly #steps = new SmallNumbers();
  readonly #found = new SmallNumbers();
  /** How many states were found before the first state of each piece was expanded. */
  readonly #before: number[] = [];
  /** The numbers of the expanded states in their order, unless that is the order in which they were found. */
  readonly #order: SmallNumbers | undefined;

  constructor(isOrdered: boolean) {
    this.#order = isOrdered ? undefined : new SmallNumbers();
  }

  /** Adds an initial state. */
  begin(number: number): void {
    this.#steps.push(number);
  }

  /** Adds the next state that was found from the state being expanded. */
  add(step: number): void {
    this.#steps.push(step);
  }

  /** Notes that a state was expanded, and how many were found from it. */
  expanded(state: number, found: number): void {
    if (this.#found.length % PIECE === 0) this.#before.push(this.#steps.length - found);
    this.#found.push(found);
    this.#order?.push(state);
  }

  indexPathTo(state: number): IndexPath {
    const indexPath = [this.#steps.at(state)];
    const initial = this.#before[0] ?? Infinity;
    for (let last = state; last >= initial; ) {
      const piece = this.#before.findLastIndex((before) => before <= last);
      let first = this.#before[piece]!;
      let expanded = piece * PIECE;
      while (first + this.#found.at(expanded) <= last) first += this.#found.at(expanded++);
      last = this.#order?.at(expanded) ?? expanded;
      indexPath.push(this.#steps.at(last));
    }
    return indexPath.reverse();
  }

  get bytes(): number {
    return this.#steps.bytes + this.#found.bytes;
  }
}
