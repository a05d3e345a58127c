import { getOrCreate } from '../../language/collections.ts';
import { ModelError } from '../../language/errors.ts';
import { type NamedByFirstUse, sightingListener } from '../../language/first-sightings.ts';
import { ThreadsDisagree } from './rebuilder.ts';

/** Watches one thread for first sightings, from the point at which the threads of a search begin to do different work. */
export class SightingWatch {
  #hasSighting = false;
  readonly #names = new Map<object, Set<string>>();
  #ambiguous: NamedByFirstUse | undefined;

  /** Whether there has been a sighting since the last call. */
  takeSighting(): boolean {
    const hasSighting = this.#hasSighting;
    this.#hasSighting = false;
    return hasSighting;
  }

  /** @throws ModelError once the work has used two things of one name, which another thread may number differently */
  watch<Result>(work: () => Result): Result {
    try {
      const result = sightingListener.with(this.#listener, work);
      if (this.#ambiguous === undefined) return result;
    } catch (error) {
      if (this.#ambiguous === undefined || !(error instanceof ThreadsDisagree)) throw error;
    }
    throw rejection(this.#ambiguous);
  }

  readonly #listener = (named?: NamedByFirstUse): void => {
    this.#hasSighting = true;
    if (named === undefined) return;
    const names = getOrCreate(this.#names, named.registry, () => new Set());
    if (names.has(named.namesakes)) this.#ambiguous ??= named;
    names.add(named.namesakes);
  };
}

const rejection = ({ namesakes, remedy }: NamedByFirstUse): ModelError =>
  new ModelError(
    `the threads of --strategy parallel cannot tell apart two ${namesakes}. ${remedy}, or use --strategy bfs.`,
  );
