import { test } from 'vitest';
import { comparisons } from './catalogue.ts';

/** One comparison in this many runs nightly, which takes about ten minutes. */
const NIGHTLY = 5;

for (const [index, { title, run }] of comparisons.entries())
  if (index % NIGHTLY === 1) test(title, run);
