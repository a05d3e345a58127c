import { test } from 'vitest';
import { expectAgreement } from './agreement.ts';

test('they do so on 2,000 protocols', { timeout: 900_000 }, () => expectAgreement(2000));
