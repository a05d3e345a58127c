import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { emptyPath } from '../../../../checker/output/explorer/path.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import {
  describeLostVerdict,
  traceOfPath,
} from '../../../../checker/output/explorer/trace-of-path.ts';

const counter = system({
  name: 'counter',
  define: () => behaviour({ n: 0 }, { add: ({ n }) => n < 2 && { n: n + 1 } }),
});

/** What the page says about two steps that violated the property `shows`, if the spec now has only this invariant. */
function afterEdit(name: string, holds: (n: number) => boolean, shows = 'it is small') {
  const replayer = new PathReplayer([
    spec(counter, { about: 'a counter', properties: [invariant(name, ({ n }) => holds(n))] }),
  ]);
  const path = { ...emptyPath({ spec: 'counter' }), choices: [0, 0], taken: 2, shows };
  const replayed = replayer.replay(path);
  if (typeof replayed === 'string') throw new Error(replayed);
  return describeLostVerdict(replayed, traceOfPath(replayed.nodes.at(-1)!, path), shows);
}

test('the same steps pass after a fix, and not before', () => {
  expect(afterEdit('it is small', (n) => n < 2)).toBeUndefined();
  expect(afterEdit('it is small', () => true)).toContain('no longer violate "it is small"');
  expect(afterEdit('other', () => true, 'no function throws an exception')).toContain('no longer');
});

test.each([
  ['deleted', () => true],
  ['renamed', (n: number) => n < 2],
])('a property that was %s is not fixed', (name, holds) => {
  expect(afterEdit(name, holds)).toBe(
    'These steps were found for "it is small", but no property of that name is checked here. It may have been renamed or deleted.',
  );
});

test.each([1, 2])('nor is one that throws after step %i', (step) => {
  expect(afterEdit('it is small', (n) => n !== step || JSON.parse('{'))).toBe(
    `"it is small" throws an exception after step ${step}, so these steps cannot test it.`,
  );
});
