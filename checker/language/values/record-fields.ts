/** Reflection on Immutable.js Records: their fields, and an id of their class for the strings that identify states (canonical keys). */

import { Record } from 'immutable';
import { addCount } from '../collections.ts';
import { ModelError } from '../errors.ts';
import { noteFirstSighting } from '../first-sightings.ts';

/** The type of an Immutable.js record. */
export interface RecordType {
  /**
   * The type in canonical keys: its name, with a number if an earlier class has the same name and fields. Records of two classes are
   * different values.
   */
  readonly key: string | readonly [name: string, number: number];
  /** The field names, in the order of their declaration. */
  readonly fields: readonly string[];
}

const types = new WeakMap<object, RecordType>();

/**
 * The number of classes with each name and set of fields. Each instance of a model may create its own classes, but never uses those of
 * another.
 */
const classCounts = new Map<string, number>();

/** Whether objects with this prototype inherit a method of this name. Getters, which Records have for their fields, do not count. */
export function isMethod(prototype: object | null, name: string): boolean {
  if (prototype === null) return false;
  const descriptor = Object.getOwnPropertyDescriptor(prototype, name);
  return descriptor === undefined
    ? isMethod(Object.getPrototypeOf(prototype), name)
    : typeof descriptor.value === 'function';
}

/**
 * The type of an Immutable.js record. Cached, because listing a record's fields takes longer than reading them.
 * @throws ModelError if a field has the name of a method, so that reading it by its name would give the method
 */
export function recordTypeOf(record: Record<object>): RecordType {
  // Immutable.js makes one prototype for each record type.
  const prototype: object = Object.getPrototypeOf(record);
  const cached = types.get(prototype);
  if (cached !== undefined) return cached;
  const name = Record.getDescriptiveName(record);
  const fields = Object.keys(record.toObject());
  const method = fields.find(
    (field) => !Object.hasOwn(record, field) && isMethod(prototype, field),
  );
  if (method !== undefined)
    throw new ModelError(
      `a Record has a field "${method}", but record.${method} refers to the built-in Record method of that name. Rename the field.`,
    );
  const signature = JSON.stringify([name, ...fields.toSorted()]);
  const number = addCount(classCounts, signature);
  noteFirstSighting({
    registry: classCounts,
    namesakes: `Record classes with the name ${name} and the fields ${JSON.stringify(fields.toSorted())}`,
    remedy: "Give each its own name, as in Record({ … }, 'Vote')",
  });
  const key = number === 1 ? name : ([name, number] as const);
  const type = { key, fields };
  types.set(prototype, type);
  return type;
}

/** The value of one of a record's own fields. */
export const fieldOfRecord = (record: Record<object>, name: string): unknown =>
  (record as Record<{ [field: string]: unknown }>).get(name);
