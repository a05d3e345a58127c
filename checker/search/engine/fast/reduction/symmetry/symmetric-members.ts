import { canonicalKey } from '../../../../../language/values/canonical-key.ts';
import type { ProcessId } from '../../../../../language/values/process-id.ts';

/**
 * Numbers the ids that a model declares interchangeable from 0, so that symmetry reduction can store permutations as integer arrays. A
 * class is a set of interchangeable ids, such as the processes of one role, and each id is a member.
 */
export class SymmetricMembers {
  readonly ids: readonly ProcessId[];
  readonly count: number;
  /** The half-open range of members in each class. */
  readonly ranges: readonly { readonly start: number; readonly end: number }[];
  /** The number of permutations: the product of the factorials of the class sizes. */
  readonly permutations: number;
  readonly #numbers: ReadonlyMap<string, number>;
  readonly #classes: readonly number[];

  constructor(classes: readonly (readonly ProcessId[])[]) {
    const nontrivial = classes.filter((ids) => ids.length > 1);
    this.ids = nontrivial.flat();
    this.count = this.ids.length;
    this.#numbers = new Map(this.ids.map((id, number) => [String(id), number]));
    this.#classes = nontrivial.flatMap((ids, index) => ids.map(() => index));
    let start = 0;
    this.ranges = nontrivial.map(({ length }) => {
      start += length;
      return { start: start - length, end: start };
    });
    this.permutations = nontrivial.reduce((product, { length }) => product * factorial(length), 1);
  }

  /** Returns undefined for an id outside the symmetry classes. */
  numberOf(name: string): number | undefined {
    return this.#numbers.get(name);
  }

  /** The members that occur in the value with this canonical key. */
  inKey(key: string): readonly number[] {
    return [...this.ids.keys()].filter((member) => key.includes(canonicalKey(this.idOf(member))));
  }

  classOf(member: number): number {
    return this.#classes[member]!;
  }

  idOf(member: number): ProcessId {
    return this.ids[member]!;
  }
}

export const factorial = (count: number): number => (count < 2 ? 1 : count * factorial(count - 1));
