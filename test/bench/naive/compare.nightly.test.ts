import { expect, test } from 'vitest';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';
import { optimisticSpec } from '../models/optimistic.ts';
import { searchNaively } from './compare.ts';

test.each([0, 1, 2, 3, 4, 5])('Holds and the naive search agree in style %i', async (style) => {
  const counts = { states: 60, transitions: 97 };
  const configuration = configure(optimisticSpec, { set: { style, count: 2 } });
  expect(await checkConfiguration(configuration, searching('bfs'))).toMatchObject(counts);
  expect(await searchNaively(['optimistic.ts', `style=${style}`, 'count=2'])).toMatchObject(counts);
});
