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
 * Requires every execution with real servers or live fakes to end with the same results and data as some serial order of the tasks.
 * Generated ids and timestamps are ignored, and the verdict names them.
 * @param options `ignore` lists data that may differ, such as `'db.audit'`. `excusedErrors` and `excusedResults` list further error
 * codes and results that mean that a task did not run.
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
