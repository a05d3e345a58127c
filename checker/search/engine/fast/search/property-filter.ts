import { type KernelMemory, WORD } from '../kernel/kernel-memory.ts';
import type { MemoisedPropertyChecker } from '../properties/memoised-property-checker.ts';
import type { Steps } from '../steps/steps.ts';

/** Finds the new states that may decide a property. One that agrees with an earlier one in all that properties read decides nothing new. */
export class PropertyFilter {
  readonly #properties: MemoisedPropertyChecker;
  readonly #memory: KernelMemory;
  readonly #steps: Steps;
  readonly #slots: number;
  /** Has an answer, without content, for what decides nothing. */
  readonly #reader: number;
  /** The slots that properties read. */
  #read: ReadonlySet<number> = new Set();
  #countOfReads = 0;
  #numbers = 0;
  #most = 0;

  /** @param slots the number of slots in a row */
  constructor(
    properties: MemoisedPropertyChecker,
    memory: KernelMemory,
    steps: Steps,
    slots: number,
  ) {
    this.#properties = properties;
    this.#memory = memory;
    this.#steps = steps;
    this.#slots = slots;
    this.#reader = memory.newReader([]);
  }

  /** Whether properties read whole states, so that none is like another. */
  get #readsAll(): boolean {
    return this.#read.size >= this.#slots - 1;
  }

  /** The numbers of those rows, from an address on, that are not known to decide nothing. */
  undecided(rows: number, count: number): Iterable<number> {
    if (!this.#properties.checksStates) return [];
    this.#refresh();
    if (this.#readsAll) return Array.from({ length: count }, (_, index) => index);
    if (count > this.#most) {
      this.#most = 2 * count;
      this.#numbers = this.#memory.reserve(WORD * this.#most);
    }
    const { kernel, ints } = this.#memory;
    const found = kernel.findUnknown(this.#reader, rows, count, this.#numbers);
    return ints.slice(this.#numbers / WORD, this.#numbers / WORD + found);
  }

  /** The properties that the state in a row decides. @param number the number of states found before */
  decidedBy(row: number, number: number): readonly number[] {
    const { kernel } = this.#memory;
    // An earlier one of the same rows may have been equal.
    if (!this.#readsAll && kernel.recall(this.#reader, row) !== 0) return [];
    const decided = this.#properties.decidedByState(this.#steps.read(row), number);
    this.#refresh();
    if (decided.length === 0 && !this.#readsAll) this.#memory.answer(this.#reader, row, []);
    return decided;
  }

  /** Begins anew if properties have read more, or some of them are decided. */
  #refresh(): void {
    const { countOfReads } = this.#properties;
    if (countOfReads === this.#countOfReads) return;
    this.#countOfReads = countOfReads;
    this.#read = new Set(this.#properties.componentsRead.map((one) => this.#steps.slotOf(one)));
    this.#memory.forget((reader) => reader === this.#reader);
    this.#memory.setReader(this.#reader, this.#read);
  }
}
