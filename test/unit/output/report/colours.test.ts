import { expect, test } from 'vitest';
import { colourPreference, coloursFor } from '../../../../checker/output/text/colours.ts';

test.each([
  [{}, true, false],
  [{ NO_COLOR: '', FORCE_COLOR: '' }, true, false],
  [{ NO_COLOR: '1' }, false, false],
  [{ FORCE_COLOR: '0' }, false, false],
  [{ FORCE_COLOR: '1' }, true, true],
  [{ FORCE_COLOR: '1', NO_COLOR: '1' }, true, true],
])('with %j, a terminal has colours: %s; a pipe: %s', (environment, ...expected) => {
  const hasColours = colourPreference(environment);
  const isColoured = (isTerminal: boolean) =>
    coloursFor({ isTerminal, hasColours }).red('text') !== 'text';
  expect([true, false].map(isColoured)).toEqual(expected);
});
