import fc from 'fast-check';
import { expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import type { Spec } from '../../../../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { CheckResult, SearchOptions } from '../../../../../checker/search/engine/result.ts';
import { expectAgreement, searching } from '../../../../oracles/reference/agreement.ts';
import { explore } from '../../../../oracles/reference/explorer.ts';
import {
  collectionSpecOf,
  collectionTables,
  symmetricCollectionSpecOf,
  symmetricCollectionTables,
} from '../../../../oracles/reference/random-collections.ts';
import { runs } from '../../../../support/samples.ts';

const MAX_STATES = 300;

/** `plain` splits every collection from the start, and `fast` never does. */
const runSearch = (spec: Spec, options: Partial<SearchOptions>) =>
  checkConfiguration(
    configure(spec),
    searching('bfs', { keepGoing: true, limits: { states: MAX_STATES }, ...options }),
  );

const verdictsOf = ({ properties }: CheckResult) =>
  properties.map(({ name, kind, status, path }) => [
    name,
    status,
    kind === 'eventually' || path?.steps.length,
  ]);

test('split collections give the results of the reference engine', () =>
  fc.assert(
    fc.asyncProperty(collectionTables, async (table) => {
      const configuration = configure(collectionSpecOf(table));
      const findings = explore(configuration, MAX_STATES);
      fc.pre(findings !== undefined);
      await expectAgreement(configuration, findings, { engine: 'plain' });
    }),
    { numRuns: runs(30) },
  ));

test('splitting changes neither liveness nor the recorded results of rules', () =>
  fc.assert(
    fc.asyncProperty(collectionTables, async (table) => {
      const spec = collectionSpecOf(table, true);
      const whole = await runSearch(spec, { engine: 'fast' });
      fc.pre(whole.complete);
      const split = await runSearch(spec, { engine: 'plain' });
      const returned = ({ rules = {} }: CheckResult) =>
        Object.entries(rules['isAbove'] ?? {})
          .map(([caller, { results }]) => `${caller} ${results.toSorted()}`)
          .sort();
      expect(verdictsOf(split)).toEqual(verdictsOf(whole));
      expect(returned(split)).toEqual(returned(whole));
    }),
    { numRuns: runs(30) },
  ));

test('with symmetry, split collections give exactly one state of each orbit', () =>
  fc.assert(
    fc.asyncProperty(symmetricCollectionTables, async (table) => {
      const spec = symmetricCollectionSpecOf(table);
      const whole = await runSearch(spec, { engine: 'fast', symmetry: true });
      fc.pre(whole.complete);
      const split = await runSearch(spec, { engine: 'plain', symmetry: true });
      const { states, transitions, symmetry } = whole;
      expect(split).toMatchObject({ states, transitions, symmetry });
      expect(verdictsOf(split)).toEqual(verdictsOf(whole));
    }),
    { numRuns: runs(10) },
  ));
