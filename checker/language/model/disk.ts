/** What a crash, a lost disk and a torn write leave of a local state. All engines share these functions. */

import { isImmutable, Record } from 'immutable';
import { filterEntries, fromKeys } from '../collections.ts';
import { ModelError } from '../errors.ts';
import { canonicalKey, isPlain } from '../values/canonical-key.ts';
import { combinationsOf } from '../values/combinations.ts';
import { isHiddenField } from '../values/json.ts';
import { withGuardOf } from './mutable/class-copies.ts';
import { BOOKKEEPING } from './mutable/pure-role.ts';
import { linkedFields, snapshotField } from './mutable/snapshot.ts';
import type { Durable, Role } from './role.ts';

/** Durable fields in the order in which a step writes them. The fields of an inner array are written atomically. */
export type FieldOrder<Field = string> = readonly (Field | readonly Field[])[];

/** The durable fields that an interrupted step changes. Both lists are empty if the local state is a single value. */
export type PartialWrite = {
  readonly written: readonly string[];
  readonly unwritten: readonly string[];
};

export const hasDurableState = ({ durable = [] }: Role<unknown>): boolean =>
  durable === 'everything' || !durable.every(isHiddenField);

export const hasDisk = (role: Role<unknown>): boolean =>
  hasDurableState(role) || (role.durableTimers ?? []).length > 0;

/**
 * The ways in which a crash can interrupt a step: each non-empty subset of its writes that the order allows. If the step sends nothing,
 * the complete set is left out, since it equals the step followed by a crash.
 */
export function partialWrites(
  { durable = [] }: Role<unknown>,
  {
    before,
    after,
    sends,
  }: { readonly before: unknown; readonly after: unknown; readonly sends: boolean },
  order: FieldOrder = [],
): readonly PartialWrite[] {
  if (
    durable === 'everything' &&
    ![before, after].every((local) => Record.isRecord(local) || isPlain(local))
  )
    return sends && canonicalKey(before) !== canonicalKey(after)
      ? [{ written: [], unwritten: [] }]
      : [];
  const fields =
    durable === 'everything'
      ? Object.keys({ ...fieldsOf(before), ...fieldsOf(after) }).sort()
      : durable;
  const keyOf = (local: unknown, field: string) =>
    canonicalKey(storedAs(field).map((name) => fieldOf(local, name)));
  const changed = fields.filter(
    (field) => !isHiddenField(field) && keyOf(before, field) !== keyOf(after, field),
  );
  return allowedSubsets(changed, order)
    .filter(({ length }) => length > 0 && (sends || length < changed.length))
    .map((written) => ({
      written,
      unwritten: changed.filter((field) => !written.includes(field)),
    }));
}

/** Each prefix of the ordered fields, combined with each subset of the others. */
function allowedSubsets(
  fields: readonly string[],
  order: FieldOrder,
): readonly (readonly string[])[] {
  const groups = order
    .map((group) => [group].flat().filter((field) => fields.includes(field)))
    .filter(({ length }) => length > 0);
  const prefixes = [[], ...groups.map((_, index) => groups.slice(0, index + 1).flat())];
  const unordered = fields.filter((field) => !groups.flat().includes(field));
  return combinationsOf([prefixes, ...unordered.map((field) => [[], [field]])]).map((parts) =>
    fields.filter((field) => parts.flat().includes(field)),
  );
}

/** The local state of an interrupted step, before the crash resets its volatile fields. */
export function afterWrites(
  before: unknown,
  after: unknown,
  { written, unwritten }: PartialWrite,
): unknown {
  rejectSharedObjects(after, written, unwritten);
  rejectSharedObjects(before, unwritten, written);
  return withFieldsOf(before, unwritten.flatMap(storedAs), after);
}

/** @throws ModelError if a field of a mutable role links to an object in a field from which a torn write separates it */
function rejectSharedObjects(
  local: unknown,
  fields: readonly string[],
  others: readonly string[],
): void {
  for (const field of fields) {
    const linked = linkedFields(fieldOf(local, snapshotField(field)));
    const other = others.find((name) => linked.includes(name));
    if (other !== undefined)
      throw new ModelError(
        `tornWrite cannot separate the durable fields ${other} and ${field} of a mutable role, because they share an object. Store a copy in one of them, or list them in writeOrder as the inner array ['${other}', '${field}'].`,
      );
  }
}

/** The local state after a crash that empties the disk. */
export const afterDiskLoss = (local: unknown, initial: unknown): unknown =>
  withFieldsOf(
    local,
    BOOKKEEPING.filter((field) => hasField(local, field)),
    initial,
  );

/** A `mutableRole` may store a field a second time, as a snapshot. */
const storedAs = (field: string) => [field, snapshotField(field)];

/** Copies fields into a local state. Those that the source lacks are removed. */
function withFieldsOf(source: unknown, fields: readonly string[], target: unknown): unknown {
  if (fields.length === 0) return target;
  const copied = filterEntries(fieldsOf(source), ([field]) => fields.includes(field));
  if (Record.isRecord(target)) return target.merge(copied);
  const others = filterEntries(fieldsOf(target), ([field]) => !fields.includes(field));
  return withGuardOf(Object(target), { ...others, ...copied });
}

const fieldsOf = (local: unknown): { readonly [field: string]: unknown } =>
  Record.isRecord(local) ? local.toObject() : Object(local);

/** The local state after a crash: the initial state, with the values of the durable fields preserved. */
export function afterCrash(local: unknown, initial: unknown, durable: Durable<unknown>): unknown {
  if (durable === 'everything') return local;
  if (durable.length === 0) return initial;
  const unknownField = durable.find(
    (field) => !hasField(initial, field) && !hasField(local, field),
  );
  if (unknownField !== undefined && hasFields(initial))
    throw new ModelError(
      `the durable field "${unknownField}" is not a field of the local state. If it is set later, initialise it to null.`,
    );
  const preserved = fromKeys(durable, (field) => fieldOf(local, field));
  if (Record.isRecord(initial)) return initial.merge(preserved);
  if (!hasFields(initial))
    throw new ModelError(
      `the fields ${durable.join(', ')} are declared durable, but the local state has no fields.`,
    );
  return withGuardOf(initial, { ...initial, ...preserved });
}

const hasFields = (local: unknown): local is object =>
  Record.isRecord(local) || (typeof local === 'object' && local !== null && !isImmutable(local));

export const hasField = (local: unknown, field: string): boolean =>
  Record.isRecord(local) ? local.has(field) : Object.hasOwn(Object(local), field);

export const fieldOf = (local: unknown, field: string): unknown => fieldsOf(local)[field];
