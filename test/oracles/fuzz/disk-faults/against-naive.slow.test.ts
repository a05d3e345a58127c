import { test } from 'vitest';
import { expectAgreement } from './agreement.ts';

test('disk faults give the counts and verdicts of a naive search', () => expectAgreement(100));
