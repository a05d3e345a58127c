import { test } from 'vitest';
import { expectAgreement } from './agreement.ts';

test('connections give the counts and verdicts of a search with explicit sockets', () =>
  expectAgreement(80));
