/**
 * Describes changes to database tables by primary key and column (`accounts[1].balance 100 → 101`), so that traces need not print whole
 * rows.
 */

import { mapValues } from '../../../language/collections.ts';
import { areEqualJson } from '../../../language/values/canonical.ts';
import { describeChanges } from '../../../language/values/describe-changes.ts';
import { formatJson } from '../../../language/values/format.ts';
import {
  decodeJson,
  isHiddenField,
  isJsonObject,
  type Json,
} from '../../../language/values/json.ts';
import type { StateJson } from '../../../search/semantics/transition.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { clip } from '../../text/layout.ts';

type PrimaryKeys = NonNullable<Trace['primaryKeys']>;

/** Replaces each table that has a primary key by one field for each row, such as `accounts[1]`. */
export function keyedRows(state: StateJson, primaryKeys: PrimaryKeys): StateJson {
  const tableFields = (server: string, [table, json]: [string, Json]): [string, Json][] => {
    // A table is a set of rows.
    const [key, value] = [primaryKeys[`${server}.${table}`], decodeJson(json)];
    if (key === undefined || value.kind !== 'set') return [[quoted(table), json]];
    const nameOf = (row: Json) => key.map((column) => formatJson(Object(row)[column] ?? null));
    const rest = (row: Json) =>
      Object.entries<Json>(Object(row)).filter(([name]) => !key.includes(name));
    return value.items.map((row) => [
      `${quoted(table)}[${nameOf(row).join(', ')}]`,
      Object.fromEntries(rest(row)),
    ]);
  };
  const keyed = (server: string, json: Json) =>
    isJsonObject(json)
      ? Object.fromEntries(Object.entries(json).flatMap((entry) => tableFields(server, entry)))
      : json;
  return mapValues(state, (json, name) => keyed(name, json));
}

/** Quotes a name whose end could not be found in a change. */
const quoted = (name: string): string =>
  /[ "]/.test(name) && !isHiddenField(name) ? JSON.stringify(name) : name;

const QUOTED = /"(?:[^"\\]|\\.)*"/g;

/** The name at the start of a change, and the primary key after it. */
const ROW = new RegExp(`^((?:${QUOTED.source}|[^[ ])*)(\\[.*?\\])?`);

/** A trace whose steps change single columns of rows. It is only for display. */
export function withKeyedRows(trace: Trace): Trace {
  const { primaryKeys: keys, initial, steps } = trace;
  if (keys === undefined) return trace;
  const keyed = steps.map((step) => ({ ...step, changed: keyedRows(step.changed, keys) }));
  return { ...trace, initial: keyedRows(initial, keys), steps: keyed };
}

/** The table of a row or of a change: `db.accounts` for `db.accounts[1].balance 100 → 101`. */
export const tableOf = (text: string): string =>
  (ROW.exec(text)?.[1] ?? '').replace(QUOTED, (name) => JSON.parse(name));

/** The row or key of a change: `db.accounts[1]`. */
export const rowOf = (change: string): string => ROW.exec(change)?.[0] ?? '';

/** The changes between two keyed states, apart from the statuses of tasks. Long values are truncated. */
export const rowChanges = (
  before: StateJson,
  after: StateJson,
  tasks: readonly string[],
): readonly string[] =>
  Object.entries(after)
    .filter(([name, json]) => !tasks.includes(name) && !areEqualJson(before[name], json))
    .flatMap(([name, json]) => describeChanges(before[name] ?? null, json, name))
    .map((line) =>
      line
        .split(' → ')
        .map((side, index) => clip(side, index === 0 ? 120 : 60))
        .join(' → '),
    );

/** The column or key of a change: `db.accounts.balance`. */
const columnOf = (change: string): string => ROW.exec(change.replace(/\[.*?\]/, ''))?.[1] ?? '';

/** At most `max` lines, of which the last names the columns of the changes that do not fit. */
export function limitChanges(max: number, changes: readonly string[]): readonly string[] {
  if (changes.length <= max) return changes;
  const rest = changes.slice(max - 1);
  const columns = [...new Set(rest.map(columnOf))].join(', ');
  return [...changes.slice(0, max - 1), `and ${rest.length} more changes to ${columns}`];
}
