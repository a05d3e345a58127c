import fc from 'fast-check';
import { test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { expectAgreement } from '../../../../oracles/reference/agreement.ts';
import { explore, exploreShifted } from '../../../../oracles/reference/explorer.ts';
import { clockTables, risingSpecOf } from '../../../../oracles/reference/rising-protocols.ts';
import { ALL_INPUTS, runs } from '../../../../support/samples.ts';

const MAX_STATES = 400;

test('random protocols with clocks have one state for each class of shifted states', () =>
  fc.assert(
    fc.asyncProperty(clockTables, async (table) => {
      const configuration = configure(risingSpecOf(table));
      const findings = exploreShifted(configuration, MAX_STATES);
      fc.pre(findings !== undefined);
      await expectAgreement(configuration, findings);
    }),
    { numRuns: runs(13), ...ALL_INPUTS },
  ));

test('random protocols with clocks have the states of the reference engine', () =>
  fc.assert(
    fc.asyncProperty(clockTables, async (table) => {
      const configuration = configure(risingSpecOf(table), { set: { rising: false } });
      const findings = explore(configuration, MAX_STATES);
      fc.pre(findings !== undefined);
      await expectAgreement(configuration, findings);
    }),
    { numRuns: runs(13), ...ALL_INPUTS },
  ));
