import { List, Range, Set } from 'immutable';
import { expect, test } from 'vitest';
import { digestOfDefinition } from '../../../../../checker/commands/result-files/guarantees/digest.ts';
import { guaranteesOf } from '../../../../../checker/commands/result-files/guarantees/guarantees-of.ts';
import {
  calls,
  linearizable,
  noTwo,
  onePer,
  processes,
  register,
  sequentiallyConsistent,
  spec,
} from '../../../../../checker/index.ts';
import { configureScopes } from '../../../../../checker/language/spec/configuration.ts';
import { lockServer } from '../../../../../models/lock-server.ts';

const reading = (value: unknown) => () => value;
const [first, second] = processes('node', 2);
const circular = (size: number) => {
  const node: { size: number; next?: object } = { size };
  return Object.assign(node, { next: node });
};
const withMethod = (limit: number) => {
  const owner = {
    limit,
    allows(count: number) {
      return count <= this.limit;
    },
  };
  return (count: number) => owner.allows(count);
};

test.each<readonly [string, unknown, unknown]>([
  ['a number and its string', 1, '1'],
  ['patterns', /a/, /a/i],
  ['native sets', new globalThis.Set([1]), new globalThis.Set([2])],
  ['kinds of collection', List([1]), Set([1])],
  ['endless sequences', Range(0, Infinity), Range(1, Infinity)],
  ['functions in a collection', List([() => 1]), List([() => 2])],
  ['process ids', first, second],
  ['circular objects', circular(1), circular(2)],
  ['the owners of a method', withMethod(1), withMethod(2)],
  ['helpers of Holds', noTwo, onePer],
  ['native functions', Math.min, Math.max],
  ['bound functions', (() => 1).bind(null), (() => 2).bind(null)],
  ['the order of operands', (a: number, b: number) => a < b, (a: number, b: number) => b < a],
])('%s differ', (_, one, other) => {
  expect(digestOfDefinition(reading(one))).not.toBe(digestOfDefinition(reading(other)));
});

test.each<readonly [string, unknown, unknown]>([
  ['the order of fields', { a: 1, b: 2 }, { b: 2, a: 1 }],
  ['the order of a set', Set([1, 2]), Set([2, 1])],
  ['the address of a database', 'postgres://localhost/one', 'postgres://localhost:5433/other'],
  ['the explanation of onePer', () => onePer([], String), () => onePer([], String, () => 'why')],
])('%s does not count', (_, one, other) => {
  expect(digestOfDefinition(reading(one))).toBe(digestOfDefinition(reading(other)));
});

test('a consistency property counts by its order, its object and its clients', () => {
  const digest = (property: typeof linearizable, initial: string, isRead: boolean) => {
    const observed = calls(lockServer, {
      object: register(initial),
      clients: { client: { invoked: () => isRead && { kind: 'read' }, answered: () => undefined } },
    });
    const declared = spec(observed, { about: 'calls', properties: [property('fine', observed)] });
    return guaranteesOf(declared, configureScopes(declared)).properties[0]?.digest;
  };
  const digests = [
    digest(linearizable, '', true),
    digest(linearizable, '', true),
    digest(sequentiallyConsistent, '', true),
    digest(linearizable, 'a', true),
    digest(linearizable, '', false),
  ];
  expect(digests.map((one) => digests.indexOf(one))).toEqual([0, 0, 2, 3, 4]);
});
