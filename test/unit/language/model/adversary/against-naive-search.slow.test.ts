import { test } from 'vitest';
import { range } from '../../../../../checker/language/collections.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { runs, SEED } from '../../../../support/samples.ts';
import { randomSignedSpec } from './random-protocols.ts';
import { expectSameStates } from './same-states.ts';

test.each(range(SEED, SEED + runs(160)))(
  'random signed protocol %i reaches the states of a naive search',
  (seed) => expectSameStates(configure(randomSignedSpec(seed))),
);
