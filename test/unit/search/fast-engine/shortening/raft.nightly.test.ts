import { expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { raftSpec } from '../../../../../specs/raft.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

test('a trace of Raft that was found under symmetry is shortened to the least length, alike in every run', async () => {
  const raft = configure(raftSpec, { variant: 'votes-for-stale-logs', scope: 'each fault once' });
  const shortened = async () => {
    const { properties } = await checkConfiguration(raft, searching('dfs', { symmetry: true }));
    return properties.find(({ name }) => name === raft.violates)?.path;
  };
  const path = await shortened();
  // Breadth-first search gives this length.
  expect(path).toMatchObject({ steps: { length: 11 }, removed: expect.any(Number) });
  expect(await shortened()).toEqual(path);
});
