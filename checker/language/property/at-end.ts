import { Declaration } from '../findings/declaration.ts';
import type { Subject } from '../model/subject.ts';
import { aFunction, aString, noExtraArguments, validateArguments } from '../validators.ts';
import type { Property } from './property.ts';

/**
 * Declares a test that must pass at the end of every execution of async code with real servers or live fakes. It may be async and use the
 * application's own client. It fails by throwing, or by returning `false` or `because(…)`:
 * `atEnd('one booking', async () => expect(await db.$count(bookings)).toBe(1))`.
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
