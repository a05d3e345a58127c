import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Configuration, configure } from '../../../../checker/language/spec/configuration.ts';
import { twoPhaseCommitSpec } from '../../../bench/models/two-phase-commit.ts';
import { systemSpecOf, systemTables } from '../../../oracles/reference/random-systems.ts';
import { runs } from '../../../support/samples.ts';
import { searchUpTo } from './search-up-to.ts';

/** Expects that transitions come in the order of the actions. */
function expectInOrder(configuration: Configuration): void {
  const { search } = searchUpTo(configuration, 5000);
  for (let state = 0; state < search.found.size; state += 10) {
    const labels = search.expander.stepsFrom(search.found.stateAt(state)).map(({ label }) => label);
    expect(labels).toEqual(labels.toSorted((one, other) => one - other));
  }
}

test('the transitions of a state come in the order of the actions, however these are grouped', () => {
  expectInOrder(configure(twoPhaseCommitSpec, { set: { managers: 9 } }));
  fc.assert(
    fc.property(systemTables, (table) => expectInOrder(configure(systemSpecOf(table)))),
    { numRuns: runs(15) },
  );
});
