import type { Subject } from '../model/subject.ts';
import {
  a,
  aString,
  fields,
  listOf,
  noExtraArguments,
  optional,
  validateArguments,
} from '../validators.ts';
import { atEnd } from './at-end.ts';
import type { Property, SerialOptions } from './property.ts';

const aResult = a('the value that a task returns', (value) => typeof value !== 'function');

/**
 * Declares that every execution of async code with real servers or live fakes ends with the same results and data as running the tasks one
 * after another in some order.
 * A task counts as not having run if it throws an error of its own, a deadlock, a serialisation failure, or an error of the database that it
 * also gets in a serial order. Generated ids and timestamps are ignored, and the verdict names them.
 */
export function serializable<S extends Subject>(
  options: Partial<SerialOptions> = {},
  ...others: readonly never[]
): Property<S> {
  const validator = fields({
    ignore: optional(listOf(aString)),
    excusedErrors: optional(listOf(aString)),
    excusedResults: optional(listOf(aResult)),
  });
  const expected = { options: validator, others: noExtraArguments };
  validateArguments('serializable', expected, { options, others });
  const property = atEnd<S>('the outcome is serializable', () => true);
  const { ignore = [], excusedErrors = [], excusedResults = [] } = options;
  return { ...property, serial: { ignore, excusedErrors, excusedResults } };
}
