import { describe, test } from 'vitest';
import { range } from '../../../../../checker/language/collections.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { compare, expectSameStates, SAMPLE, SPECS, TITLE } from './same-states.ts';

describe.each(SPECS)('two rounds of $name', (spec) => {
  test('do so with two traitors', () =>
    expectSameStates(configure(spec, { set: { rounds: 2, traitors: 2 } })));
});

test.each(range(SAMPLE + 1, 201))(TITLE, compare);
