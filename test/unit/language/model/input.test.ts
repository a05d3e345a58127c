import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { input, logOf, reachable, spec, vocabulary } from '../../../../checker/index.ts';
import type { LogEvent } from '../../../../checker/systems/log/mapping.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';

const { role, protocol, step } = vocabulary<never, 'shelf'>();

/** A shelf that keeps the last thing that was put on it. */
const shelf = protocol({
  name: 'shelf',
  roles: () => ({
    shelf: {
      count: 1,
      role: role<string>({
        initial: () => '',
        actions: { put: () => input(['cup', 'book']).map((thing) => step(thing)) },
      }),
    },
  }),
});

const shelfSpec = spec(shelf, {
  about: 'a shelf for one thing',
  properties: [reachable('a book', ({ shelf }) => shelf.every((thing) => thing === 'book'))],
});

const shelfLog = logOf(shelf, shelfSpec, {
  state: { shelf: (thing) => ({ thing }) },
  message: () => undefined,
});

const explained = (lines: readonly LogEvent[]) => validateLog(shelfLog, lines).result.matched;

test('a search tries each value of `input`', async () => {
  expect(await check(shelfSpec)).toMatchObject({ outcome: 'holds', states: 3, unreached: [] });
});

test('a log shows any value; without one, those of the search are possible', () => {
  const process = 'shelf';
  const lamp = { process, act: 'put', after: { thing: 'lamp' } };
  expect(explained([{ ...lamp, input: 'lamp' }])).toBe(1);
  expect(explained([{ ...lamp, input: 'cup' }])).toBe(0);
  expect(explained([lamp])).toBe(0);
  expect(explained([{ process, act: 'put', after: { thing: 'book' } }])).toBe(1);
});
