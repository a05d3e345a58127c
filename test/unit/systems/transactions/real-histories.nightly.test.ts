import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkTransactionFile } from '../../../../checker/systems/transactions/read-transactions.ts';

/** Histories that others recorded; not part of the project. */
const { HOLDS_REAL_LOGS = '' } = process.env;

/** The strongest levels, as Elle's own tests have them. */
const STRONGEST = { 'si-without-g-single': 'snapshot isolation', 'huge-scc': 'serializable' };

describe.skipIf(HOLDS_REAL_LOGS === '')('histories of Elle', () => {
  for (const [name, strongest] of Object.entries(STRONGEST))
    test(name, () => {
      const file = `${HOLDS_REAL_LOGS}/elle/${name}.edn`;
      const lines = readFileSync(file, 'utf8').split('\n');
      const checked = checkTransactionFile(file, lines, 'strictly serializable');
      expect(checked).toMatchObject({ outcome: 'violated', strongest });
      expect(checked.contradiction).toHaveLength(2);
    });
});
