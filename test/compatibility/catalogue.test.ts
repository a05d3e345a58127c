/** @module-tag nightly */
import { expect, test } from 'vitest';
import { catalogueOf, runScript } from './projects.ts';

test.each([
  ['1.0', '12b2a487', 298],
  ['1.1', '76c66194', 332],
  ['1.2', '8340c747', 356],
])(
  'the catalogue of %s passes with its own saved results',
  { timeout: 3_600_000 },
  async (_, commit, checks) => {
    const { code, out, err } = await runScript(catalogueOf(commit), 'check --all --strict');
    expect(out, err).toContain(`${checks} of ${checks} checks as expected`);
    expect(code).toBe(0);
  },
);
