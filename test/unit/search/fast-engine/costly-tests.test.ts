import { expect, test } from 'vitest';
import { allSubsets } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { compile } from '../../../../checker/search/fast-engine/compile.ts';
import { layoutChecker } from '../../../../checker/search/fast-engine/layout.ts';
import { QuotaUsage } from '../../../../checker/search/fast-engine/memo/check-budget.ts';
import { block, ROUNDS, sailfishSpec } from '../../../bench/models/sailfish.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

test('costly purity tests make a search split a collection before its first threshold', () => {
  const configuration = configure(sailfishSpec);
  const options = { ...searching('bfs'), engine: 'auto' } as const;
  const compiled = compile(configuration, options);
  const field = compiled.slotLayout?.fields.find(({ name }) => name === 'blocks');
  for (const blocks of allSubsets(ROUNDS.map((round) => block('a', round))))
    field?.values.idOf(blocks);
  compiled.calls.runs = 256;
  const reconsider = layoutChecker(configuration, options, compiled);
  expect(() => reconsider(256)).not.toThrow();
  compiled.calls.budget.charge(new QuotaUsage(), 0, 20_000);
  expect(() => reconsider(100)).not.toThrow();
  expect(() => reconsider(256)).toThrow('needs other slots for blocks');
});
