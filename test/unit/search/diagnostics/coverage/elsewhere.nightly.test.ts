import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folderWithSpecs, started } from '../../../commands/cli/started.ts';

const FILE = resolve('test/unit/search/diagnostics/coverage/revoked-worker.ts');

/** The values in the guards of the branches that the command reports. */
async function unreachedWith(...options: readonly string[]) {
  const { out } = await started([FILE, '--workers=1', ...options], 'check', {}, folderWithSpecs());
  return out.replaceAll(/\s+/g, ' ').match(/(?<=never ran, because `at === ')\w+/g);
}

test('a branch that the counterexample of a variant runs is not reported', async () => {
  const withVariant = ['recovering', 'misspelt'];
  const withCrash = ['draining', 'misspelt'];
  expect(await unreachedWith('--strategy=bfs')).toEqual([...withVariant, ...withCrash]);
});

test('under --all, neither is a branch that another spec runs, even in another shard', async () => {
  expect(await unreachedWith('--all', '--shard=1/2')).toEqual(['misspelt']);
});
