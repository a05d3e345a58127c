import { inspect } from 'node:util';
import { List } from 'immutable';
import { expect, test } from 'vitest';
import { objectTags } from '../../../../checker/language/values/object-tags.ts';

test.each<[string, object]>([
  ['an object', { a: 1 }],
  ['an array', [1]],
  ['a List', List([1])],
  ['a frozen object', Object.freeze({ a: 1 })],
  ['a proxy', new Proxy({ a: 1 }, {})],
])('%s keeps its tag, which nothing else sees', (_, target) => {
  const tags = objectTags<number>();
  const appearance = () => [Reflect.ownKeys(target), inspect(target, { showHidden: true })];
  const before = appearance();
  tags.set(target, 1);
  expect(tags.get(target)).toBe(1);
  expect(appearance()).toEqual(before);
  expect(objectTags().get(target)).toBeUndefined();
  for (const other of [Object.assign({}, target), Object.create(target), new Proxy(target, {})])
    expect(tags.get(other)).toBeUndefined();
  tags.set(Object.freeze(target), undefined);
  expect(tags.get(target)).toBeUndefined();
});

// A copy with the tag of its original would be taken for an equal value. V8 copies in other ways once the code is hot.
test.each([false, true])('a spread never copies a tag (frozen: %s)', (isFrozen) => {
  const tags = objectTags<number>();
  const copies = Array.from({ length: 100_000 }, (_, count) => {
    const original = { count };
    tags.set(original, count);
    if (isFrozen) Object.freeze(original);
    return { ...original };
  });
  expect(copies.filter((copy) => tags.get(copy) !== undefined).length).toBe(0);
});
