import { test } from 'vitest';
import { comparisons } from './catalogue.ts';

/** One comparison in this many runs, and the gate has only the first. HOLDS_WHOLE_CATALOGUE=1 selects all of them. */
const STRIDE = 40;

for (const [index, { title, run }] of comparisons.entries())
  if (process.env['HOLDS_WHOLE_CATALOGUE'] || index % STRIDE === 0)
    test(title, { tags: index === 0 ? [] : ['full'] }, run);
