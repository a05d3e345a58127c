import { test } from 'vitest';
import { expectAgreement } from './agreement.ts';

test('they do so on 1,000 protocols', { timeout: 900_000 }, () => expectAgreement(1000));
