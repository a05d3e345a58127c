import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder } from '../commands/cli/started.ts';

const clone = mkdtempSync(join(folder, 'clone-'));
for (const path of ['package.json', 'checker/loading', 'checker/commands/cli/holds.mjs'])
  cpSync(path, join(clone, path), { recursive: true });

test('a command before npm install names the remedy', () => {
  const args = ['checker/commands/cli/holds.mjs', 'check', 'raft'];
  expect(spawnSync(process.execPath, args, { cwd: clone, encoding: 'utf8' })).toMatchObject({
    status: 2,
    stderr: 'The packages that Holds needs are not installed. Run: npm install\n',
  });
});
