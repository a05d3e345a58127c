/** Finds the times in the committed rows of a PostgreSQL database: those that may be expiries, and those that a real clock has written. */

import { getOrCreate } from '../../../language/collections.ts';
import type { ServerClock } from '../clock.ts';
import type { TransactionStart } from './session-clock.ts';

/** A timestamp as JSON has it, or a result of `Date.now()`. One without a time zone is taken to be in UTC. */
const TIME = /(\d{4}-\d\d-\d\dT[\d:.]+)(Z|[+-]\d\d:\d\d)?|(?<![\d.])\d{13}(?!\d)/g;

/** Each expiry is another step wherever time may pass, and a table may have thousands. */
const MAX_EXPIRIES = 8;

/** The real milliseconds by which a stored time may differ between two executions of a schedule. */
const JITTER = 500;

/** With a smaller offset, a virtual time could be mistaken for a real one. */
const FAR_AHEAD = 10_000;

interface TableTimes {
  readonly text: string;
  readonly expiries: readonly number[];
}

const datesIn = (text: string): readonly number[] =>
  Array.from(text.matchAll(TIME), ([digits, time, zone = 'Z']) =>
    time ? Date.parse(time + zone) : Number(digits),
  );

/** The stored times of one execution. */
export class StoredTimes {
  /** Whether the rows may have changed since the last `update`. */
  isStale = true;
  /** The real date since which a transaction has run whose clock was far ahead, if one has committed since the last `update`. */
  aheadSince = Infinity;
  readonly #clock: ServerClock;
  /** For each date, the virtual time at which it has surely passed. It is fixed at first sight, so that real time cannot move it. */
  readonly #passesAt = new Map<number, number>();
  readonly #initial: ReadonlyMap<number, number>;
  #tables: ReadonlyMap<string, TableTimes>;

  /** @param initial the times of the rows with which the check has begun */
  constructor(clock: ServerClock, initial?: StoredTimes) {
    this.#clock = clock;
    this.#initial = initial ? initial.#passesAt : new Map();
    this.#tables = initial ? initial.#tables : new Map();
  }

  /** The virtual times of the earliest expiries that are still to come. */
  get expiries(): readonly number[] {
    const all = new Set([...this.#tables.values()].flatMap(({ expiries }) => expiries));
    const future = [...all].filter((time) => time > this.#clock.elapsed);
    return future.sort((a, b) => a - b).slice(0, MAX_EXPIRIES);
  }

  /** @param mayBeReal whether the database has code whose readings Holds cannot see */
  noteCommit({ offset, date }: TransactionStart, mayBeReal: boolean): void {
    this.isStale = true;
    if (mayBeReal && offset >= FAR_AHEAD) this.aheadSince = Math.min(this.aheadSince, date);
  }

  /** @param texts the rows of each table as JSON */
  update(texts: ReadonlyMap<string, string>): void {
    const entries = Array.from(texts, ([table, text]) => {
      const last = this.#tables.get(table);
      return [table, last?.text === text ? last : this.#timesOf(table, text)] as const;
    });
    this.#tables = new Map(entries);
    this.isStale = false;
    this.aheadSince = Infinity;
  }

  #timesOf(table: string, text: string): TableTimes {
    const now = Date.now();
    const { elapsed } = this.#clock;
    const atFirstSight = (date: number) => {
      if (date >= this.aheadSince && date <= now) this.#clock.leaveOut(`a write to ${table}`);
      const lifetime = date - now - elapsed;
      return lifetime > JITTER ? elapsed + 1000 * Math.ceil(lifetime / 1000) + JITTER - 1 : 0;
    };
    const passesAt = (date: number) =>
      this.#initial.get(date) ?? getOrCreate(this.#passesAt, date, () => atFirstSight(date));
    return { text, expiries: [...new Set(datesIn(text).map(passesAt))] };
  }
}
