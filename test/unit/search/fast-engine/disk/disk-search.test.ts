import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { SearchOptions } from '../../../../../checker/search/engine/result.ts';
import { twoPhaseCommitSpec } from '../../../../oracles/reference/known-systems.ts';
import { leasesSpec } from '../../semantics/leases.ts';

const home = mkdtempSync(join(tmpdir(), 'holds-disk-'));
afterAll(() => rmSync(home, { recursive: true }));

// `disk-search.nightly.test.ts` has larger models, random ones, and searches that are killed.
test.each([twoPhaseCommitSpec, leasesSpec])(
  'a search on disk that evicts fingerprints gives the same result, even when it is read from its folder: $name',
  async (spec) => {
    const found = async (more: Partial<SearchOptions>) => {
      const options = {
        strategy: 'bfs',
        seed: 0,
        purpose: 'engine test',
        limits: {},
        keepGoing: true,
        ...more,
      } as const;
      const { states, transitions, properties } = await checkConfiguration(
        configure(spec),
        options,
      );
      return { states, transitions, properties };
    };
    const expected = await found({});
    const disk = { folder: join(home, spec.name), maxFingerprints: 20, interval: 0 };
    expect(await found({ disk })).toEqual(expected);
    expect(await found({ disk })).toEqual(expected);
  },
);
