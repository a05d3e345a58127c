/** Compares values that contain dates and bytes, as the calls to a real system do, although the states of a model cannot hold them. */

import { isCollection, Record } from 'immutable';
import { hexOf } from '../model/mutable/plain-data.ts';
import { isObject } from '../validators.ts';
import { isObjectLiteral } from '../values/malformed-values.ts';
import { mapChildren } from '../values/map-children.ts';
import { isBytes, isDate } from '../values/native-types.ts';
import { isSame } from './equality.ts';

export type Native = Date | Uint8Array;

export const isNative = (value: unknown): value is Native => isDate(value) || isBytes(value);

const DateContent = Record({ date: '' }, 'Recorded date');
const BytesContent = Record({ bytes: '' }, 'Recorded bytes');

/** The content of a date or of bytes, as data that equals no value of the user's. */
export const contentOf = (value: Native): object =>
  isDate(value)
    ? DateContent({ date: String(value.toJSON()) })
    : BytesContent({ bytes: hexOf(value) });

export const isContent = (value: unknown): value is object =>
  value instanceof DateContent || value instanceof BytesContent;

/**
 * Replaces some parts of a value, at any depth. Anything that contains no such part keeps its identity.
 * @param isSkipped recognises objects that are known to contain none
 */
export function replaceParts<Part>(
  value: unknown,
  isPart: (child: unknown) => child is Part,
  replace: (part: Part) => unknown,
  isSkipped: (child: object) => boolean = () => false,
): unknown {
  const contains = (child: unknown): boolean =>
    isObject(child) ? !isSkipped(child) && (isPart(child) || hasPart(child)) : isPart(child);
  const hasPart = (child: object): boolean => {
    if (Array.isArray(child)) return child.some(contains);
    if (isObjectLiteral(child)) return Object.values(child).some(contains);
    if (Record.isRecord(child)) return hasPart(child.toObject());
    return isCollection(child) && child.some((item, key) => contains(item) || contains(key));
  };
  const convert = (child: unknown): unknown => {
    if (!contains(child)) return child;
    return isPart(child) ? replace(child) : mapChildren(Object(child), convert);
  };
  return convert(value);
}

/** A value in the form in which responses are compared: with the contents of its dates and bytes, and null for undefined. */
export const toContents = (value: unknown): unknown =>
  replaceParts(
    value,
    (part) => part === undefined || isNative(part),
    (part) => (part === undefined ? null : contentOf(part)),
  );

export const hasSameContent = (a: unknown, b: unknown): boolean =>
  isObject(a) || isObject(b) ? isSame(toContents(a), toContents(b)) : isSame(a ?? null, b ?? null);
