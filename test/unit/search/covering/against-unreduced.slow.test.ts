import { test } from 'vitest';
import { runs } from '../../../oracles/reference/runs.ts';
import { expectAgreement, SAMPLES } from './samples.ts';

test.each(SAMPLES)(
  'a covering search reaches exactly the local states and histories of an unreduced one: $name',
  ({ name, all }) => expectAgreement(name, 1, runs(all)),
);
