import { canonicalKey } from '../../../../language/values/canonical-key.ts';
import type { ProcessId } from '../../../../language/values/process-id.ts';

/**
 * Numbers the ids that a model declares interchangeable from 0, so that symmetry reduction can store permutations as integer arrays. Ids
 * are permuted only within their scalarset (as in Murphi), such as the processes of one role.
 */
export class SymmetricIds {
  readonly ids: readonly ProcessId[];
  readonly count: number;
  /** The half-open range of indices in each scalarset. */
  readonly ranges: readonly { readonly start: number; readonly end: number }[];
  /** The number of permutations: the product of the factorials of the scalarset sizes. */
  readonly groupSize: number;
  readonly #numbers: ReadonlyMap<string, number>;
  readonly #scalarsets: readonly number[];

  constructor(scalarsets: readonly (readonly ProcessId[])[]) {
    const nontrivial = scalarsets.filter((ids) => ids.length > 1);
    this.ids = nontrivial.flat();
    this.count = this.ids.length;
    this.#numbers = new Map(this.ids.map((id, number) => [String(id), number]));
    this.#scalarsets = nontrivial.flatMap((ids, index) => ids.map(() => index));
    let start = 0;
    this.ranges = nontrivial.map(({ length }) => {
      start += length;
      return { start: start - length, end: start };
    });
    this.groupSize = nontrivial.reduce((product, { length }) => product * factorial(length), 1);
  }

  /** Returns undefined for an id that is not symmetric. */
  numberOf(name: string): number | undefined {
    return this.#numbers.get(name);
  }

  /** The indices of the ids that occur in the value with this canonical key. */
  inKey(key: string): readonly number[] {
    return [...this.ids.keys()].filter((idIndex) => key.includes(canonicalKey(this.idOf(idIndex))));
  }

  scalarsetOf(idIndex: number): number {
    return this.#scalarsets[idIndex]!;
  }

  idOf(idIndex: number): ProcessId {
    return this.ids[idIndex]!;
  }
}

export const factorial = (count: number): number => (count < 2 ? 1 : count * factorial(count - 1));
