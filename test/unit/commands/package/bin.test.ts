import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

test('the executable of a package that was not built says how to install it', () => {
  const { bin } = JSON.parse(readFileSync('package.json', 'utf8'));
  const installed = mkdtempSync(join(tmpdir(), 'holds-unbuilt-'));
  onTestFinished(() => rmSync(installed, { recursive: true }));
  cpSync(bin.holds, join(installed, bin.holds));
  const result = spawnSync(process.execPath, [bin.holds, 'check'], {
    cwd: installed,
    encoding: 'utf8',
  });
  expect(result).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('without --ignore-scripts'),
  });
});
