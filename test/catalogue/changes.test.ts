import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the example of the manual is the tested patch that releases the lock', () => {
  const page = readFileSync('docs/how-to/changing-a-model-of-the-catalogue.md', 'utf8');
  const patch = readFileSync('test/catalogue/changes/fencing-release.patch', 'utf8');
  const changedLines = /^[+-] .*/gm;
  const [block = ''] = /^```patch$.*?^```$/ms.exec(page) ?? [];
  expect(block.match(changedLines)).toEqual(patch.match(changedLines));
});
