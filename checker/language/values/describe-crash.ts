/**
 * Describes what a crash does to a local state, as canonical JSON. A field that is lost returns to its initial value. Unless that value is
 * empty, an arrow to it would read like a decision of the process: `role follower → leader`.
 */

import { ownValue } from '../collections.ts';
import { areEqualJson, type Json } from './canonical.ts';
import type { FieldChange } from './describe-changes.ts';
import { formatJson } from './format.ts';
import { decodeJson } from './json.ts';

/** A field that a crash resets to a value that is not empty. */
export interface Reset {
  /** Empty for a local state that is not a record. */
  readonly field: string;
  /** `resets role to its initial value (leader)` */
  readonly text: string;
}

/** A longer initial value is left out. */
const MAX_VALUE_LENGTH = 30;

/** @param written for a torn write, the fields that it has stored */
export function resetsOf(before: Json, after: Json, written?: readonly string[]): readonly Reset[] {
  const [old, now] = [decodeJson(before), decodeJson(after)];
  if (old.kind !== 'record' || now.kind !== 'record')
    // Only a durable value can be torn.
    return written || isEmpty(after) || areEqualJson(before, after) ? [] : [resetOf('', after)];
  return Object.entries(now.fields).flatMap(([field, value]) => {
    const isChanged = !areEqualJson(ownValue(old.fields, field) ?? null, value);
    return isChanged && !isEmpty(value) && !written?.includes(field) ? resetOf(field, value) : [];
  });
}

/** The lines of some changes, in which a field that is reset has the text of its reset. */
export const withResets = (
  changes: readonly FieldChange[],
  resets: readonly Reset[],
): readonly string[] =>
  changes.flatMap(
    ({ field, lines }) => resets.find((reset) => reset.field === field)?.text ?? lines,
  );

function resetOf(field: string, value: Json): Reset {
  const initial = formatJson(value);
  const suffix = initial.length > MAX_VALUE_LENGTH ? '' : ` (${initial})`;
  return { field, text: `resets ${field || 'the state'} to its initial value${suffix}` };
}

/** Whether a value consists only of nothing, zero, false, empty strings and empty sets. */
function isEmpty(json: Json): boolean {
  const shape = decodeJson(json);
  switch (shape.kind) {
    case 'scalar':
      return !json || shape.text === 'undefined';
    case 'set':
      return shape.items.length === 0;
    case 'list':
      return shape.items.every(isEmpty);
    case 'map':
      return shape.entries.every(([, value]) => isEmpty(value));
    case 'record':
      return Object.values(shape.fields).every(isEmpty);
  }
}
