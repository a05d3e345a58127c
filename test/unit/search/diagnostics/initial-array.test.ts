import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'seat'>();

const SEATS = [{ isTaken: false }, { isTaken: true }];

test.each([
  ['objects in an array', SEATS, { isSold: true }, true],
  ['numbers in an array', [0, 1], 2, true],
  ['an array that stays one', SEATS, [], false],
  ['an array in a step', step(SEATS), 'sold', false],
  ['several steps', SEATS.map((seat) => step(seat)), { isSold: true }, false],
])('initial returns %s', async (_, initial, next, warns) => {
  const seat = role<unknown>({ initial: () => initial, actions: { sell: () => step(next) } });
  const model = protocol({ name: 'seats', roles: () => ({ seat: { count: 1, role: seat } }) });
  const { diagnostics } = await check(spec(model, { about: 'a seat', properties: [] }));
  expect(diagnostics[0]?.code).toBe(warns ? 'initial-array' : 'no-properties');
});
