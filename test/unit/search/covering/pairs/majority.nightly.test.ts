import { expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { electionSpec } from '../../../../oracles/fuzz/any-network/majorities.ts';

const check = (quorum: number) =>
  checkConfiguration(configure(electionSpec({ quorum, maxTerm: 4 })), {
    strategy: 'bfs',
    engine: 'auto',
    seed: 1,
    symmetry: true,
    limits: {},
  });

test('the proof turns to quorums for a majority of five, and its audit stays large', async () => {
  const result = await check(3);
  expect(result).toMatchObject({ outcome: 'holds', cells: 145 });
  expect(result.audit?.states).toBe(414);
});

test('two of five elect two leaders', async () => {
  expect((await check(2)).properties[0]?.status).toBe('violated');
});
