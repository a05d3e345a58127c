import { expect, test } from 'vitest';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { quorumSpec } from '../../specs/quorum.ts';
import { searching } from '../oracles/reference/agreement.ts';

/** The number of messages in flight that a stale read needs, with W = 2 and R = 1. */
const inFlight = 6;

test('reads of three replicas are consistent exactly if W + R > 3', {
  timeout: 120_000,
}, async () => {
  for (const w of [1, 2, 3])
    for (const r of [1, 2, 3]) {
      const configuration = configure(quorumSpec, {
        scope: 'two readers',
        set: { w, r, inFlight },
      });
      const options = searching('bfs', { keepGoing: true, symmetry: true });
      const { outcome } = await checkConfiguration(configuration, options);
      expect([w, r, outcome]).toEqual([w, r, w + r > 3 ? 'holds' : 'violated']);
    }
});
