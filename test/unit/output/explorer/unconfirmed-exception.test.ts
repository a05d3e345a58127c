import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { emptyPath } from '../../../../checker/output/explorer/path.ts';
import { recordAll } from '../../../../checker/output/explorer/recording.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { cutBeforeException } from '../../../../checker/output/explorer/unconfirmed-exception.ts';

/** Its third action throws once the sum is 3. */
const sum = system({
  name: 'sum',
  define: () =>
    behaviour(
      { n: 0 },
      {
        one: ({ n }) => ({ n: n + 1 }),
        two: ({ n }) => ({ n: n + 2 }),
        parse: ({ n }) => n === 3 && JSON.parse('{'),
      },
    ),
});

const replayer = new PathReplayer([
  spec(sum, { about: 'a sum', properties: [invariant('it is not 4', ({ n }) => n !== 4)] }),
]);

const pathOf = (choices: readonly number[]) => ({
  ...emptyPath({ spec: 'sum' }),
  choices,
  taken: choices.length,
});

function cut(choices: readonly number[], recorded: readonly number[]) {
  const replayed = replayer.replay(pathOf(choices));
  if (typeof replayed === 'string') throw new Error(replayed);
  return cutBeforeException(replayed, pathOf(choices), recordAll(replayer, [pathOf(recorded)]));
}

test('a path ends before an exception that Node.js has not seen', () => {
  const { path, replayed } = cut([0, 1], [1, 1]) ?? {};
  expect(path).toEqual(pathOf([0]));
  expect(replayed?.nodes).toHaveLength(2);
  expect(replayed?.problem).toMatch(/^The browser cannot run this step.*parse failed/);
});

test('it keeps one that Node.js has seen on another path, and the violation of a property', () => {
  expect(cut([0, 1], [1, 0])).toBeUndefined();
  expect(cut([1, 1], [])).toBeUndefined();
});
