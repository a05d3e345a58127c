import { expect, test } from 'vitest';
import { atRandom, randomTicks, spec, vocabulary } from '../../../../checker/index.ts';
import { type CoreOptions, coreOf } from '../../../../checker/systems/service/core-of.ts';

const { role, protocol, step, start } = vocabulary<never, 'node', 'retry'>();

const wait = () => step(0, start('retry', randomTicks(2, 5)));
const node = role<number>({
  initial: wait,
  actions: { wait, pick: () => [...atRandom([step(1), step(2)]), step(3), step(4)] },
  timers: { retry: wait },
});
const model = protocol({ name: 'retrying', roles: () => ({ node: { count: 1, role: node } }) });
const checked = spec(model, { about: 'random retries', properties: [] });

const coreWith = (options: CoreOptions) =>
  coreOf(model, checked, 'node', {
    never: ['crash', 'restart', 'loss', 'duplication'],
    ...options,
  });

test('each start of a timer draws its duration', () => {
  const fractions = [0.5, 0, 0.99, 0.25];
  const core = coreWith({ random: () => fractions.shift() ?? Number.NaN });
  const steps = [core.first, ...[1, 2, 3].flatMap(() => core.steps(0, { act: 'wait' }))];
  expect(steps.map(({ timers }) => timers)).toEqual(
    [4, 2, 5, 3].map((ticks) => [{ timer: 'retry', ticks }]),
  );
});

test('steps that are not random remain a choice', () => {
  const steps = coreWith({ random: () => 0.5 }).steps(0, { act: 'pick' });
  expect(steps.map(({ next }) => next)).toEqual([2, 3, 4]);
});

test('every duration occurs by default', () => {
  const core = coreWith({});
  const drawn = Array.from(
    { length: 200 },
    () => core.steps(0, { act: 'wait' })[0]?.timers[0]?.ticks,
  );
  expect(new Set(drawn)).toEqual(new Set([2, 3, 4, 5]));
});

test('a number outside the range is rejected', () => {
  expect(() => coreWith({ random: () => 1 })).toThrow('the option random returned 1');
});
