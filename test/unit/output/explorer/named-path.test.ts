import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import {
  linkFromText,
  linkToText,
  renumberPath,
  withNames,
} from '../../../../checker/output/explorer/named-path.ts';
import { emptyPath } from '../../../../checker/output/explorer/path.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';

/** A model that starts with one of some sums, and whose only action adds one of some numbers. */
function adding(starts: readonly number[], numbers: readonly number[]): PathReplayer {
  const model = system({
    name: 'sum',
    define: () =>
      behaviour(
        starts.map((sum) => ({ sum })),
        { add: ({ sum }) => numbers.map((number) => ({ sum: sum + number })) },
      ),
  });
  return new PathReplayer([
    spec(model, { about: 'a sum', properties: [invariant('it is small', ({ sum }) => sum < 100)] }),
  ]);
}

const path = { ...emptyPath({ spec: 'sum' }), start: 1, choices: [1, 0], taken: 2, loop: 1 };
const named = withNames(adding([0, 10], [1, 2]), path)!;

test('of several outcomes, a changed model takes the one with the same state', () => {
  expect(renumberPath(adding([10, 0, 5], [2, 3, 1]), named)).toEqual({
    path: { ...path, start: 0, choices: [0, 2] },
    problem: undefined,
  });
});

test('if the states differ and the number of outcomes does not, it takes the one at the same index', () => {
  expect(renumberPath(adding([0, 20], [3, 4]), named)).toEqual({ path, problem: undefined });
});

test('it stops where the outcome is gone, and does not take another', () => {
  expect(renumberPath(adding([0, 10], [2]), named)).toEqual({
    path: { ...path, choices: [0], taken: 1, loop: undefined },
    problem: 'The model has changed, and step 2 of 2 (add) no longer applies.',
  });
});

test('a link finds its steps in a changed model, or says that they are gone', () => {
  const link = linkFromText(linkToText(named), {});
  expect(renumberPath(adding([10, 0, 5], [2, 3, 1]), link)?.path.choices).toEqual([0, 2]);
  expect(renumberPath(adding([0, 10], [2]), link)?.problem).toBe(
    'The model has changed, and step 2 of 2 no longer applies.',
  );
});

test('of outcomes with the same state, an unchanged model takes the one that was chosen', () => {
  const replayer = adding([0, 10], [1, 1]);
  expect(renumberPath(replayer, withNames(replayer, path)!)?.path).toEqual(path);
});
