import { describe, test } from 'vitest';
import { range } from '../../../../../checker/language/collections.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { compare, expectSameStates, SAMPLE, SPECS, TITLE } from './same-states.ts';

describe.each(SPECS)('two rounds of $name', (spec) => {
  test('reach the states of a naive search', () =>
    expectSameStates(configure(spec, { set: { rounds: 2 } })));
});

test.each(range(1, SAMPLE + 1))(TITLE, compare);
