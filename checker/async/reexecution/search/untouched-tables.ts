/** Keeps the tables that no execution changes out of the comparison for `serializable`, so that their size does not matter. */

import { filterEntries, mapValues } from '../../../language/collections.ts';
import { isJsonObject, type Json } from '../../../language/values/json.ts';
import type { FinalData } from './final-data.ts';

/** A table has the same JSON object in every outcome until its rows change. */
export class UntouchedTables {
  #tables: readonly Json[] | undefined;

  /** Returns whether a table that was untouched so far has changed in this outcome. */
  note(outcome: FinalData): boolean {
    const members = Object.values(outcome).filter(isJsonObject);
    const present = new Set<Json>(members.flatMap(Object.values).filter(isJsonObject));
    const before = this.#tables ?? [...present];
    this.#tables = before.filter((table) => present.has(table));
    return this.#tables.length < before.length;
  }

  readonly omit = (outcome: FinalData): FinalData =>
    mapValues(outcome, (data) =>
      isJsonObject(data)
        ? filterEntries(data, ([, table]) => !this.#tables?.includes(table))
        : data,
    );
}
