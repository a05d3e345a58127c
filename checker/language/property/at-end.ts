import { Declaration } from '../findings/declaration.ts';
import type { Subject } from '../model/subject.ts';
import { aFunction, aString, noExtraArguments, validateArguments } from '../validators.ts';
import type { Property } from './property.ts';

/**
 * Requires a test to pass at the end of every execution with real servers or live fakes.
 *
 * `atEnd('one booking', async () => expect(await db.$count(bookings)).toBe(1))`
 *
 * @param name the name of the property in reports and variants
 * @param test receives each fake, the data of each server and the status of each task, by name. It may be async and use your own
 * database client. It fails by throwing, or by returning `false` or `because(…)`.
 */
export function atEnd<S extends Subject>(
  name: string,
  test: (state: S['view']) => unknown,
  ...others: readonly never[]
): Property<S> {
  const expected = { name: aString, test: aFunction, others: noExtraArguments };
  const where = `atEnd ${JSON.stringify(name) ?? 'without a name'}`;
  validateArguments(where, expected, { name, test, others });
  // No single state violates it.
  const predicate = { type: 'state', holds: () => true } as const;
  return { kind: 'invariant', name, predicate, atEnd: test, declaration: new Declaration() };
}
