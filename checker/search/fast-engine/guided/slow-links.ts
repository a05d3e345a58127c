/**
 * Imitates changing network partitions in a walk, for bugs that need a replica to fall behind during several chains. Messages are only
 * delayed, which needs no fault budget. Only processes of one role are cut off from each other, so that clients still reach both sides.
 */

import { getOrCreate } from '../../../language/collections.ts';
import type { StateComponent } from '../decomposition.ts';

/** The mean number of chains for which a partition lasts. Each walk draws its own, and has no partitions if that is zero. */
const DURATIONS = [0, 4, 8];

export class SlowLinks {
  readonly #random: (limit: number) => number;
  readonly #roles: ReadonlyMap<string | undefined, string | undefined>;
  readonly #sides = new Map<string, number>();
  #duration = 0;

  constructor(
    components: readonly Pick<StateComponent, 'id' | 'role'>[],
    random: (limit: number) => number,
  ) {
    this.#roles = new Map(components.map(({ id, role }) => [id, role]));
    this.#random = random;
  }

  beginWalk(): void {
    this.#duration = DURATIONS[this.#random(DURATIONS.length)]!;
    this.#sides.clear();
  }

  heal(): void {
    this.#duration = 0;
  }

  beginChain(): void {
    if (this.#duration > 0 && this.#random(this.#duration) === 0) this.#sides.clear();
  }

  isSlow(from: string, to: string): boolean {
    return (
      this.#duration > 0 &&
      this.#roles.get(from) === this.#roles.get(to) &&
      this.#sideOf(from) !== this.#sideOf(to)
    );
  }

  #sideOf(process: string): number {
    return getOrCreate(this.#sides, process, () => this.#random(2));
  }
}
