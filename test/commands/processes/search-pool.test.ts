import { expect, test } from 'vitest';
import { SearchPool } from '../../../checker/commands/processes/search-pool.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { lostUpdateSpec } from '../../../specs/lost-update.ts';

test('a search that follows from a result comes before those that wait', async () => {
  const begun: (number | undefined)[] = [];
  const machine = { script: '', maxSearches: 1, megabytes: 1024, onOutput: () => {} };
  const processors = new SearchPool(machine, (configuration, options) => {
    begun.push(options.seed);
    return checkConfiguration(configuration, options);
  });
  const search = (seed: number) =>
    processors.run(configure(lostUpdateSpec), { strategy: 'bfs', seed, limits: {} });
  await Promise.all([search(1).then(() => search(4)), search(2), search(3)]);
  expect(begun).toEqual([1, 4, 2, 3]);
});
