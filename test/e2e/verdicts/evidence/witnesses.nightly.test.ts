import { expect, test } from 'vitest';
import {
  each,
  invariant,
  type Property,
  reachable,
  reachableStep,
  type SubjectOf,
  some,
  somePair,
  someStep,
  spec,
  stepInvariant,
} from '../../../../checker/index.ts';
import { lockServer } from '../../../../models/lock-server.ts';
import { jsonOf } from './report.ts';

type LockProperty = Property<SubjectOf<typeof lockServer>>;
const resultOf = (...properties: LockProperty[]) =>
  jsonOf(spec(lockServer, { about: 'a lock', properties }));

test('a witness with each gets a warning only if a process is left out', async () => {
  const { warnings } = await resultOf(
    reachable(
      'all are inside',
      each('client', (at) => at === 'inside'),
    ),
    reachable(
      'one is inside',
      some('client', (at) => at === 'inside'),
    ),
    reachable(
      'the only server is busy',
      each('server', ({ size }) => size > 0),
    ),
  );
  expect(warnings).toEqual(['each-in-witness: all are inside']);
});

test.each<[string, LockProperty]>([
  [
    'reached',
    reachable(
      'one waits for another',
      somePair('client', (a, b) => a === 'waiting' && b === 'inside'),
    ),
  ],
  [
    'unreachable',
    reachable(
      'two are inside',
      somePair('client', (a, b) => a === 'inside' && b === 'inside'),
    ),
  ],
  [
    'holds',
    invariant(
      'one is outside',
      somePair('client', (a) => a !== 'inside'),
    ),
  ],
  [
    'violated',
    invariant(
      'one is its own partner',
      somePair('client', (_, __, { first, second }) => first === second),
    ),
  ],
  [
    'reached',
    reachableStep(
      'one leaves',
      someStep('client', (before) => before === 'inside'),
    ),
  ],
  [
    'unreachable',
    reachableStep(
      'one returns',
      someStep('client', (before) => before === 'done'),
    ),
  ],
])('somePair and someStep, case %#: %s', async (status, property) => {
  expect(await resultOf(property)).toMatchObject({ properties: [{ status }] });
});

test('stepInvariant rejects someStep', () => {
  const create = (): LockProperty =>
    stepInvariant(
      'one moves',
      someStep('client', () => true),
    );
  expect(create).toThrow('stepInvariant "one moves" must hold for every step');
});
