import { expect, test, vi } from 'vitest';
import { Normalisation } from '../../../../checker/search/fast-engine/reduction/rising/normalisation.ts';
import { compare } from './compare.ts';

test('folding passes none of 500 models wrongly', { timeout: 900_000 }, async () => {
  vi.spyOn(Normalisation.prototype, 'untested', 'get').mockReturnValue(0);
  for (let seed = 1; seed <= 500; seed++) expect(await compare(seed)).not.toMatch(/^seed/);
});
