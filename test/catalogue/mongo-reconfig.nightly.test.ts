import { expect, test } from 'vitest';
import { atMostOverall, invariant, spec } from '../../checker/index.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { mongoReconfig } from '../../models/mongo-reconfig.ts';
import { mongoReconfigSpec } from '../../specs/mongo-reconfig.ts';
import {
  hasOnePrimaryPerTerm,
  highestTerm,
  highestVersion,
} from '../../specs/mongo-reconfig-safety.ts';
import { searching } from '../oracles/reference/agreement.ts';
import { expectLength } from '../support/spaces.ts';

const BOUNDS = { maxTerm: 2, maxVersion: 3, maxLog: 2 };

// TLC finds the same numbers in the authors' TLA+ specifications.
test.each([
  { servers: 3, oplog: true, states: 257_950, depth: 23 },
  { servers: 4, oplog: false, states: 69_095, depth: 14 },
])(
  'MongoDB reconfiguration with $servers servers has $states states',
  async ({ servers, oplog, states, depth }) => {
    const configuration = configure(mongoReconfigSpec, { set: { ...BOUNDS, servers, oplog } });
    const result = await checkConfiguration(configuration, searching('bfs', { symmetry: true }));
    expect(result).toMatchObject({ complete: true, states, depth });
    const invariants = result.properties.filter(({ kind }) => kind === 'invariant');
    expect(invariants.map(({ status }) => status)).toEqual(['holds', 'holds', 'holds']);
  },
);

// The spec's scopes have three servers, so it declares this rule spare.
test('with four servers, an election must rewrite the configuration', { timeout: 120_000 }, () => {
  const four = spec(mongoReconfig, {
    about: 'a new primary keeps the term of its configuration',
    properties: [invariant('Election Safety', hasOnePrimaryPerTerm)],
    bounds: {
      maxTerm: atMostOverall(3, highestTerm),
      maxVersion: atMostOverall(2, highestVersion),
    },
    variants: {
      stale: {
        set: { configAfterElection: (config) => config, servers: 4, oplog: false },
        violates: 'Election Safety',
      },
    },
  });
  return expectLength(four, 'stale', 7, true);
});
