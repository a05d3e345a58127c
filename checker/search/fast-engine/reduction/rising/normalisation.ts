/**
 * The reduction by rising numbers (monotonic counters such as terms): states that differ only by adding a constant to all numbers of one
 * family are merged. That is sound only if the model uses just their differences, so this file also chooses the shifts that test it.
 */

import { NotShiftInvariant } from '../../../../language/errors.ts';
import { literalRisingNumbers } from '../../../../language/values/rising.ts';
import { risingSpans, shiftRising } from '../../../../language/values/rising-spans.ts';
import type { Interner } from '../../memo/interner.ts';
import type { Transformations, Violation } from '../transformations.ts';
import type { Normaliser } from './normaliser.ts';
import { familyOf, offsetOf, ShiftedValues, shiftOf } from './shifted-values.ts';

/** The offsets that are tested. The small ones hit a constant in an `===` comparison, and the large one passes any constant in a `<`. */
const TESTED_OFFSETS = [1, 2, 3, 4, 5, 6, 7, 8, 1000];

/** The offsets that take a small number up to, or past, a constant that the model has compared with. */
const offsetsToConstants = (): readonly number[] =>
  literalRisingNumbers().flatMap((number) =>
    number > 8 ? [number - 2, number - 1, number, number + 1] : [],
  );

/** The offsets of a thorough test. */
const ALL_OFFSETS = [...Array.from({ length: 128 }, (_, index) => index + 1), 1000];

export class Normalisation implements Transformations {
  readonly families: readonly string[];
  readonly states: Normaliser;
  /** There are infinitely many shifts. */
  readonly isExhaustive = false;
  /** Rising numbers start at 0, so the initial states are not invariant under shifts. */
  readonly keepsInitial = false;
  #offsets: readonly number[] = TESTED_OFFSETS;

  constructor(families: readonly string[], states: Normaliser) {
    this.families = families;
    this.states = states;
  }

  get samples(): readonly number[] {
    const { length } = this.families;
    const offsets = [...this.#offsets, ...offsetsToConstants()];
    return this.families.flatMap((_, family) =>
      offsets.map((offset) => shiftOf(family, offset, length)),
    );
  }

  get untested(): number {
    return (ALL_OFFSETS.length - this.#offsets.length) * this.families.length;
  }

  testAll(): void {
    this.#offsets = ALL_OFFSETS;
  }

  violationOf(shift: number): Violation {
    const { length } = this.families;
    const family = this.families[familyOf(shift, length)];
    const change = `with every ${family} ${offsetOf(shift, length)} higher`;
    return {
      defect: `depends on the absolute values of the rising numbers of ${family}, but may use only their differences`,
      change,
      remedy: `The second result must equal the first ${change}. Look for code that compares a rising number with a constant, or uses the first number in the middle of an execution (use \`none\` to mean "no number yet"). To turn this reduction off, add --set rising=false.`,
      ErrorClass: NotShiftInvariant,
    };
  }
}

/** Memoises, for each value of an interner, its shifted copies and the minimum and maximum of each family. */
export const shiftedInterner = (families: readonly string[], interner: Interner): ShiftedValues => {
  const spans: ReturnType<typeof risingSpans>[] = [];
  return new ShiftedValues(families.length, {
    spanOf: (id, family) => {
      spans[id] ??= risingSpans(interner.valueOf(id));
      return spans[id].get(families[family]!);
    },
    shifted: (id, family, offset) =>
      interner.idOf(shiftRising(interner.valueOf(id), new Map([[families[family]!, offset]]))),
  });
};

/** The image table for values that contain no rising numbers. */
export const unshiftedValues = (families: number): ShiftedValues =>
  new ShiftedValues(families, { spanOf: () => undefined, shifted: (id) => id });
