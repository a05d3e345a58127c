import { expect, test } from 'vitest';
import type { CheckResult, PropertyResult } from '../../../../checker/search/engine/result.ts';
import { combineResults } from '../../../../checker/search/results/combined-result.ts';
import { countersSpec } from '../fast-engine/disk/counters.ts';
import { searchSpec } from '../search-spec.ts';

const PROGRESS = { name: 'it arrives', kind: 'eventually' } as const;

test.each<PropertyResult>([
  { ...PROGRESS, status: 'holds' },
  { ...PROGRESS, status: 'holds', probability: 1 },
])('a scope that leaves a property undecided prevents a pass: %o', async (property) => {
  const complete = await searchSpec(countersSpec);
  const passed: CheckResult = { ...complete, properties: [property] };
  const undecided: CheckResult = {
    ...complete,
    outcome: 'inconclusive',
    properties: [{ ...PROGRESS, status: 'undecided' }],
  };
  expect(combineResults([passed, passed]).outcome).toBe('holds');
  expect(combineResults([passed, undecided]).outcome).toBe('inconclusive');
  expect(combineResults([undecided, passed]).outcome).toBe('inconclusive');
});
