/** Tests the claim of a pass that it covers pauses and partitions, against searches that have those faults. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Configuration, configure } from '../../checker/language/spec/configuration.ts';
import { canonicalKey } from '../../checker/language/values/canonical-key.ts';
import { coversDelays } from '../../checker/output/report/summary/covered-faults.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { isWitness } from '../../checker/search/semantics/evaluate-predicate.ts';
import { ALL_INPUTS, runs } from '../support/samples.ts';
import { searching } from './reference/agreement.ts';
import { explore } from './reference/explorer.ts';
import type { ProtocolTable } from './reference/protocol-tables.ts';
import { featureTables } from './reference/random-environments.ts';
import { protocolSpecOf } from './reference/random-protocols.ts';

const MAX_STATES = 500;

/** A protocol with budgets for the two faults, and without its witnesses, of which a pass claims nothing. */
function withDelays({ environment, ...table }: ProtocolTable, budget: number): Configuration {
  const faults = { ...environment.faults, partition: budget, pause: budget };
  const whole = configure(protocolSpecOf({ ...table, environment: { ...environment, faults } }));
  return { ...whole, properties: whole.properties.filter(({ kind }) => !isWitness(kind)) };
}

/** The properties that are violated, and the combinations of local states that are reached. Undefined if there are too many states. */
function findingsOf(configuration: Configuration) {
  const locals = new Set<string>();
  const holds = (view: unknown) => locals.add(canonicalKey(view)).size > 0;
  const recorder = {
    name: 'recorder',
    kind: 'invariant',
    predicate: { type: 'state', holds },
  } as const;
  const properties = [...configuration.properties, recorder];
  const result = explore({ ...configuration, properties }, MAX_STATES);
  return result && { violated: Object.keys(result.distances).sort(), locals };
}

test.each(['partition', 'time', 'synchronous', 'capacity', 'byzantine', 'connections'] as const)(
  'a pass that covers pauses and partitions finds all that they would, with the feature %s',
  { timeout: 300_000 },
  async (feature) => {
    let claims = 0;
    const agrees = fc.asyncProperty(featureTables(feature), async (table) => {
      const plain = withDelays(table, 0);
      const expected = findingsOf(plain);
      if (expected === undefined) return;
      const holding = plain.properties.filter(({ name }) => !expected.violated.includes(name));
      const passing = { ...plain, properties: holding };
      if (!coversDelays(passing, await checkConfiguration(passing, searching('bfs')))) return;
      const faulty = withDelays(table, 1);
      const properties = faulty.properties.filter(({ name }) => !expected.violated.includes(name));
      const found = findingsOf({ ...faulty, properties });
      if (found === undefined) return;
      claims++;
      expect(found).toEqual({ violated: [], locals: expected.locals });
    });
    await fc.assert(agrees, { ...ALL_INPUTS, numRuns: runs(120) });
    expect(claims > 0).toBe(feature !== 'synchronous' && feature !== 'connections');
  },
);
