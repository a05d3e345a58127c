import { expect, test } from 'vitest';
import type { Spec } from '../../../../../checker/index.ts';
import {
  isTooDeep,
  speculate,
} from '../../../../../checker/search/fast-engine/slots/speculation.ts';
import { searchSpec } from '../../search-spec.ts';
import { endlessSequences, parentLinks, unionFind, waitForGraph } from './graphs.ts';

async function found(subject: Spec, engine: 'plain' | 'reference') {
  const { outcome, states, transitions, properties } = await searchSpec(subject, {
    engine,
    keepGoing: true,
  });
  const verdicts = properties.map(({ status, path }) => [status, path?.steps.length]);
  return { outcome, states, transitions, verdicts };
}

// The engine `plain` splits every collection from the start.
test.each([
  { name: 'a recursion over a Set', subject: waitForGraph(4), states: 125, outcome: 'holds' },
  { name: 'a loop along parent links', subject: parentLinks(3), states: 16, outcome: 'holds' },
  { name: 'endless sequences', subject: endlessSequences(3), states: 16, outcome: 'holds' },
  { name: 'a branching recursion', subject: unionFind(3, true), states: 16, outcome: 'violated' },
])(
  'a search with $name ends, and agrees with the reference',
  async ({ subject, states, outcome }) => {
    const result = await found(subject, 'plain');
    expect(result).toMatchObject({ states, outcome });
    expect(result).toEqual(await found(subject, 'reference'));
  },
);

test('speculative calls nest at most two deep, also after one has thrown', () => {
  const levels = (): number => (isTooDeep() ? 0 : 1 + Number(speculate(levels, 0, () => false)));
  speculate(
    () => JSON.parse(''),
    0,
    () => false,
  );
  expect(levels()).toBe(2);
});
