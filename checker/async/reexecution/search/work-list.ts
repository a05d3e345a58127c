/** Orders the schedules that are still to be tried: by their level and rank if they are on a network, then by their cost, and then by their age. */

import { getOrCreate, sumOf } from '../../../language/collections.ts';
import type { RankedLevel, SearchLevel } from '../../../search/engine/result.ts';

interface Ordered {
  readonly level?: RankedLevel | undefined;
  readonly cost: number;
}

/** The entries that only their age tells apart. */
interface Group<Entry> extends SearchLevel {
  readonly rank: number;
  readonly cost: number;
  readonly entries: Set<Entry>;
}

const FIRST_LEVEL: RankedLevel = { deviations: 0, waits: 'short' };

const isFull = ({ waits }: SearchLevel): number => Number(waits === 'full');

/** Undefined for the first level. */
export function levelBefore({ deviations, waits }: SearchLevel): SearchLevel | undefined {
  if (waits === 'full') return { deviations, waits: 'short' };
  return deviations > 0 ? { deviations: deviations - 1, waits: 'full' } : undefined;
}

export class WorkList<Entry> {
  /** No group is empty. */
  readonly #groups = new Map<string, Group<Entry>>();
  /** The group of the entry that has been taken, until `finish`. */
  #running: Group<Entry> | undefined;

  get size(): number {
    return sumOf([...this.#groups.values()], ({ entries }) => entries.size);
  }

  /** The lowest cost of an unfinished entry; Infinity if there is none. */
  get lowestCost(): number {
    const costs = Array.from(this.#groups.values(), ({ cost }) => cost);
    return Math.min(this.#running?.cost ?? Infinity, ...costs);
  }

  /** The level of the running entry, or else of the next. */
  get level(): SearchLevel | undefined {
    const group = this.#running ?? this.#first?.[1];
    return group && { deviations: group.deviations, waits: group.waits };
  }

  /** The next entries, as far as only their age orders them. It stays the same set until it is empty, or an earlier group appears. */
  get upcoming(): ReadonlySet<Entry> {
    return this.#first?.[1].entries ?? new Set();
  }

  get #first(): readonly [string, Group<Entry>] | undefined {
    return [...this.#groups].sort(
      ([, a], [, b]) =>
        a.deviations - b.deviations || isFull(a) - isFull(b) || a.rank - b.rank || a.cost - b.cost,
    )[0];
  }

  add(entry: Entry, { level = FIRST_LEVEL, cost }: Ordered): void {
    const { deviations, waits, rank = 0 } = level;
    const key = `${deviations} ${waits} ${rank} ${cost}`;
    const create = () => ({ deviations, waits, rank, cost, entries: new Set<Entry>() });
    getOrCreate(this.#groups, key, create).entries.add(entry);
  }

  /** Removes the next entry. */
  take(): Entry | undefined {
    const [key = '', group] = this.#first ?? [];
    this.#running = group;
    for (const entry of group?.entries ?? []) {
      group?.entries.delete(entry);
      if (group?.entries.size === 0) this.#groups.delete(key);
      return entry;
    }
    return undefined;
  }

  /** Call it once the taken entry has been tried. Ctrl-C may come before that, and its level is then incomplete. */
  finish(): void {
    this.#running = undefined;
  }
}
