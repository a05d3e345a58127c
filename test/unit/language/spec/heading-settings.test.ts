import { expect, test } from 'vitest';
import {
  formatSetting,
  headingSettings,
} from '../../../../checker/language/spec/heading-settings.ts';

const shown = (parameters: Record<string, number | boolean | string>) =>
  headingSettings({ parameters }, false).map(formatSetting);

test('numbers, choices and switches that are on are shown', () => {
  expect(shown({ servers: 0, network: 'fifo', broken: false, synchronous: true })).toEqual([
    'servers 0',
    'network fifo',
    'synchronous',
  ]);
});

test('faults without a budget, a drift of 0 and the size of impossible clock jumps are not shown', () => {
  expect(shown({ crash: 1, loss: 0, drift: 0, jump: 0, jumpBy: 3 })).toEqual(['crash 1']);
  expect(shown({ drift: 1, jump: 1, jumpBy: 3 })).toEqual(['drift 1', 'jump 1', 'jumpBy 3']);
});
