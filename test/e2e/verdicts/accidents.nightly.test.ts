/** Broken designs that ordinary JavaScript could make pass, and correct code that resembles such a mistake. */

import { expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { behaviour, integer, invariant, spec, system } from '../../../checker/index.ts';
import { warningsOf } from '../../../checker/search/engine/diagnostic.ts';
import { checkCommand } from '../../unit/commands/cli/fake-io.ts';
import { caughtWrite } from './accidents/caught-write.ts';
import { lateUnderABound, lateUnderACapacity } from './accidents/late-under-a-bound.ts';
import { orderAfterRestart } from './accidents/order-after-restart.ts';
import { overlay } from './accidents/overlay.ts';
import { stuckArgument } from './accidents/stuck-argument.ts';

test('the reference engine rejects a caught write, and names its line', async () => {
  await expect(check(caughtWrite, { engine: 'reference' })).rejects.toThrow(
    /mutates its input.*without the mistake at \S*caught-write\.ts:\d+/s,
  );
});

test.each([
  ['constant-rule', stuckArgument],
  ['latency-limited', lateUnderABound],
  ['deep-equality', orderAfterRestart],
])('a pass gets the warning %s', async (warning, subject) => {
  const result = await check(subject);
  expect(result.outcome).toBe('holds');
  expect(warningsOf(result).map((one) => one.code)).toEqual([warning]);
});

test.each(['fast', 'plain'] as const)(
  'an object may inherit from the state: %s',
  async (engine) => {
    expect(await checkCommand(overlay, '--engine', engine)).toMatchObject({
      code: 1,
      text: expect.stringContaining('fails after 3 steps'),
    });
  },
);

test.each(['fast', 'reference'] as const)(
  'a capacity also limits late messages: %s',
  async (engine) => {
    expect(warningsOf(await check(lateUnderACapacity, { engine }))).toMatchObject([
      { code: 'latency-limited', seen: expect.stringContaining('late messages, a full channel') },
    ]);
  },
);

test('a misspelt read is reported although only one of two scopes reaches it', async () => {
  const misspelt = new Function('state', 'return state.count < 5 || !(state.cuont > 5);');
  const counter = system({
    name: 'counter',
    parameters: { limit: integer(2, { from: 1, to: 9 }) },
    define: ({ limit }) =>
      behaviour({ count: 0 }, { up: ({ count }) => count < limit && { count: count + 1 } }),
  });
  const result = await check(
    spec(counter, {
      about: 'a counter',
      scopes: { small: { limit: 2 }, large: { limit: 9 } },
      properties: [invariant('it is low', (state) => misspelt(state))],
    }),
  );
  expect(warningsOf(result)).toMatchObject([{ subject: 'cuont in it is low' }]);
});
