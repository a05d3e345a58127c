import { expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { type Mistake, preVoteSpec } from './pre-vote.ts';

const check = (mistake?: Mistake) =>
  checkConfiguration(
    configure(preVoteSpec(mistake)),
    searching('bfs', { symmetry: true, keepGoing: false }),
  );

test('the pair proof decides Raft with pre-vote', async () => {
  expect(await check()).toMatchObject({ outcome: 'holds', complete: true, cells: 18 });
});

test.each<[Mistake, string]>([
  ['only the pre-vote compares logs', 'Leader Completeness'],
  ['a server of an earlier term replies with a vote', 'Election Safety'],
  ['a pre-vote takes back the vote', 'Election Safety'],
])('if %s, %s is violated', async (mistake, name) => {
  const { properties } = await check(mistake);
  expect(properties.find(({ status }) => status === 'violated')?.name).toBe(name);
});
