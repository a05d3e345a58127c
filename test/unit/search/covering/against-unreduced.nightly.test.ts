import { test } from 'vitest';
import { expectAgreement, SAMPLES } from './samples.ts';

test.each(SAMPLES)(
  'so it does in $nightly more: $name',
  { timeout: 900_000 },
  ({ name, nightly }) => expectAgreement(name, 1000, nightly),
);
