import { expect, test } from 'vitest';
import { logOf, reachable, spec, vocabulary } from '../../../../checker/index.ts';
import type { Message } from '../../../../checker/language/model/effects.ts';
import type { Protocol } from '../../../../checker/language/model/protocol.ts';
import type { Rules } from '../../../../checker/language/model/rules.ts';

type Count = { readonly kind: 'count'; readonly value: number };

const { role, protocol } = vocabulary<Count, 'node'>();
const model = protocol({
  name: 'counts',
  roles: () => ({ node: { count: 1, role: role({ initial: () => 0 }) } }),
});
const counts = spec(model, { about: 'counts', properties: [reachable('a start', () => true)] });

// The compiler checks most of this test.
test('the function that logs a message gets the type of messages from the model, unless it is annotated', () => {
  const untyped: Protocol<{ node: number }, object, undefined, Rules, Message> = model;
  const mappings = [
    logOf(model, counts, { state: {}, message: ({ value }) => ({ value: value + 1 }) }),
    logOf(untyped, counts, { state: {}, message: ({ value }: Count) => ({ value }) }),
    // @ts-expect-error: no message has this field.
    logOf(model, counts, { state: {}, message: ({ amount }) => ({ amount }) }),
  ];
  expect(mappings.map(({ spec }) => spec.name)).toEqual(['counts', 'counts', 'counts']);
});
