import { test } from 'vitest';
import { EARLY, expectRejection } from './planted-impurities.ts';

test.each(Object.entries(EARLY))('rejects %s', expectRejection);
