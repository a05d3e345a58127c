import { expect, test } from 'vitest';
import { migrateSettings } from '../../../../checker/output/render/stored-settings.ts';

const FAULTS = { crash: 0, restart: 0, loss: 0, duplication: 0, pause: 0 };
const BOUNDS = { preemptions: 2, maxSteps: 50 };

test.each([BOUNDS, { interruptions: 2, answers: 50 }])(
  'a timing budget that stored async settings lack is 0: %j',
  (bounds) => {
    expect(migrateSettings({ ...FAULTS, ...bounds })).toEqual({
      ...FAULTS,
      ...BOUNDS,
      lateStart: 0,
      slowCall: 0,
    });
  },
);

test('a stored timing budget is kept', () => {
  expect(migrateSettings({ ...FAULTS, ...BOUNDS, lateStart: 2 })).toMatchObject({ lateStart: 2 });
});

test('the settings of a protocol get no timing budget', () => {
  const settings = { ...FAULTS, ...BOUNDS, network: 'fifo' };
  expect(migrateSettings(settings)).toEqual(settings);
});

test("a stored bound does not take the place of a user's parameter with its name", () => {
  expect(migrateSettings({ ...FAULTS, maxSteps: 7, interruptions: 2, answers: 50 })).toMatchObject({
    maxSteps: 7,
    preemptions: 2,
    'builtIn.maxSteps': 50,
  });
});
