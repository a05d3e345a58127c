import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { firstFiles, follow, pages, write } from '../../../support/pages.ts';

test("the manual's script runs a check under tsx", () => {
  const folder = mkdtempSync(join('test', '.docs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { files } = follow(pages.get('docs/how-to/tests-and-ci.md') ?? '', firstFiles);
  write(folder, new Map([...files].filter(([path]) => !path.startsWith('test/'))));
  const args = ['--import', 'tsx', join(folder, 'scripts/check-lock.ts')];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^HOLDS: \d+ states\n$/),
  });
});
