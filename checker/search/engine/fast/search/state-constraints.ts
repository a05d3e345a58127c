import type { CompiledModel } from '../compiled-model.ts';
import { type KernelMemory, WORD } from '../kernel/kernel-memory.ts';
import type { Steps } from '../steps/steps.ts';

/** What is remembered of a bound on whole states. */
interface Remembered {
  readonly reader: number;
  /** The number of slots that it reads. */
  slots: number;
  countOfReads: number;
}

/** Evaluates bounds on whole states, and on how far rising numbers go. The answer of each of the first is remembered for all states with the same values in the slots that it reads. */
export class StateConstraints {
  readonly #compiled: CompiledModel;
  readonly #memory: KernelMemory;
  readonly #steps: Steps;
  readonly #bounds: readonly Remembered[];
  readonly #state: Int32Array;

  constructor(compiled: CompiledModel, memory: KernelMemory, steps: Steps) {
    this.#compiled = compiled;
    this.#memory = memory;
    this.#steps = steps;
    this.#state = new Int32Array(compiled.width);
    this.#bounds = Array.from({ length: compiled.stateBounds.count }, () => ({
      reader: memory.newReader([]),
      slots: 0,
      countOfReads: 0,
    }));
  }

  /** Whether there are such bounds. */
  get isNeeded(): boolean {
    return this.#bounds.length > 0 || this.#compiled.orbits?.hasWindows === true;
  }

  /** The bound that the state in a row is beyond, or -1. */
  boundOn(row: number): number {
    for (let index = 0; index < this.#bounds.length; index++) {
      const bound = this.#own(index, row);
      if (bound >= 0) return bound;
    }
    const { orbits } = this.#compiled;
    return orbits?.hasWindows ? orbits.beyond(this.#steps.read(row)) : -1;
  }

  #own(index: number, row: number): number {
    const memory = this.#memory;
    const own = this.#bounds[index]!;
    const known = memory.kernel.recall(own.reader, row) >>> 0;
    if (known !== 0) return memory.ints[known / WORD]!;
    const { stateBounds, slots } = this.#compiled;
    const bound = stateBounds.boundOn(index, this.#steps.read(row, this.#state));
    // No state is like another if the bound reads all of it.
    if (own.slots >= slots - 1) return bound;
    const countOfReads = stateBounds.countOfReads(index);
    if (countOfReads !== own.countOfReads) {
      const read = new Set(stateBounds.componentsRead(index).map((one) => this.#steps.slotOf(one)));
      own.countOfReads = countOfReads;
      own.slots = read.size;
      memory.forget((reader) => reader === own.reader);
      memory.setReader(own.reader, read);
    }
    memory.answer(own.reader, row, [bound]);
    return bound;
  }
}
