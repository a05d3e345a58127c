import fc from 'fast-check';
import { expect, test } from 'vitest';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { fastEngine } from '../../../../checker/search/fast-engine/index.ts';
import { ReferenceSearch } from '../../../../checker/search/reference-engine/search.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { protocolTables } from '../../../oracles/reference/protocol-tables.ts';
import { protocolSpecOf } from '../../../oracles/reference/random-protocols.ts';
import { runs } from '../../../support/samples.ts';

test('both engines find the same blocked steps in random protocols', async () => {
  const outcomes = new Set<boolean>();
  const agree = fc.asyncProperty(protocolTables, async (table) => {
    const configuration = { ...configure(protocolSpecOf(table)), properties: [] };
    const { complete, blocked } = await fastEngine.explore(
      configuration,
      searching('bfs', { limits: { states: 60 } }),
    );
    fc.pre(complete);
    const reference = new ReferenceSearch(configuration);
    Array.from(reference.run());
    expect(blocked).toEqual(reference.neededLimits.blockingOf(configuration));
    outcomes.add(blocked !== undefined);
  });
  await fc.assert(agree, { numRuns: runs(80) });
  expect(outcomes.size).toBe(2);
});
