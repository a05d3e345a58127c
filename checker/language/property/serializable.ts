import type { Subject } from '../model/subject.ts';
import {
  aString,
  fields,
  listOf,
  noExtraArguments,
  optional,
  validateArguments,
} from '../validators.ts';
import { atEnd } from './at-end.ts';
import type { Property } from './property.ts';

/**
 * Declares that every execution of async code with real servers or live fakes ends with the same results and data as running the tasks one
 * after another in some order.
 * A task that throws may count as not having run. Generated ids and timestamps are ignored, and the verdict names them.
 * @param options `ignore` lists other parts that may differ, such as `db.jobs.attempts`, `db.audit` or `ann.result`
 */
export function serializable<S extends Subject>(
  options: { readonly ignore?: readonly string[] } = {},
  ...others: readonly never[]
): Property<S> {
  const validator = fields({ ignore: optional(listOf(aString)) });
  const expected = { options: validator, others: noExtraArguments };
  validateArguments('serializable', expected, { options, others });
  const property = atEnd<S>('the outcome is serializable', () => true);
  return { ...property, serial: { ignore: options.ignore ?? [] } };
}
