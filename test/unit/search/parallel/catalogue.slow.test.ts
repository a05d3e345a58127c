import { test } from 'vitest';
import { comparisons } from './catalogue.ts';

/** One comparison in this many runs for every change, which takes about a minute. HOLDS_WHOLE_CATALOGUE=1 selects all of them. */
const EVERY_CHANGE = 40;

for (const [index, { title, run }] of comparisons.entries())
  if (process.env['HOLDS_WHOLE_CATALOGUE'] || index % EVERY_CHANGE === 0) test(title, run);
