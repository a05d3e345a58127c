import { internCounter } from '../memo/intern-counter.ts';

/** The part of `FaultStates` that is needed here. */
interface Faults {
  readonly changes: { readonly link: number };
  after(change: number, id: number): number;
}

/** A change of the faults so far, or -1; and how many messages a step adds, or -1 - b if bound b cuts it wherever the change is possible. */
interface Condition {
  readonly change: number;
  readonly inFlight: number;
}

/** Entry of a condition that the faults so far do not allow. */
const IMPOSSIBLE = -1;

/** The conditions under which steps of a protocol are possible, numbered: a few dozen for a hundred thousand lists of steps. */
export class StepConditions {
  /** The most messages that a step adds: more room in the network makes no difference. */
  mostAdded = 0;
  readonly #faultStates: Faults;
  readonly #inFlightBound: number;
  readonly #all: Condition[] = [];
  readonly #numbers = new Map<number, number>();

  /** @param inFlightBound the bound on messages in flight, or -1 */
  constructor(faultStates: Faults, inFlightBound: number) {
    this.#faultStates = faultStates;
    this.#inFlightBound = inFlightBound;
  }

  get count(): number {
    return this.#all.length;
  }

  /** The condition of steps that need a change (or -1) and add so many messages. */
  possible(change: number, added: number): number {
    this.mostAdded = Math.max(this.mostAdded, added);
    return this.#numberOf(change, Math.max(0, added));
  }

  /** The condition of steps that a bound cuts wherever the change is possible. */
  cut(change: number, bound: number): number {
    return this.#numberOf(change, -1 - bound);
  }

  #numberOf(change: number, inFlight: number): number {
    const name = 2 ** 20 * change + inFlight;
    const known = this.#numbers.get(name);
    if (known !== undefined) return known;
    this.#numbers.set(name, this.#all.length);
    internCounter.count++;
    return this.#all.push({ change, inFlight }) - 1;
  }

  /**
   * For each condition, given the faults so far and room for so many more messages: twice the next number of faults, plus one if the steps are no
   * faults; IMPOSSIBLE; or, if a bound cuts the steps, -2 minus twice the bound, minus one if they are no faults.
   */
  entriesFor(faults: number, room: number): readonly number[] {
    const { changes } = this.#faultStates;
    return this.#all.map(({ change, inFlight }) => {
      const after = change < 0 ? faults : this.#faultStates.after(change, faults);
      if (after < 0) return IMPOSSIBLE;
      const isHarmless = change < 0 || change >= changes.link ? 1 : 0;
      if (inFlight >= 0 && inFlight <= room) return 2 * after + isHarmless;
      const bound = inFlight < 0 ? -1 - inFlight : this.#inFlightBound;
      return -2 - (2 * bound + isHarmless);
    });
  }
}
