import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder } from '../../unit/commands/cli/started.ts';

const clone = mkdtempSync(join(folder, 'clone-'));
for (const path of ['package.json', 'checker/loading', 'checker/commands/cli/holds.mjs'])
  cpSync(path, join(clone, path), { recursive: true });

test.each(['check', 'explore', 'worker'])('%s before npm install names the remedy', (command) => {
  const args = ['checker/commands/cli/holds.mjs', command, 'raft'];
  expect(spawnSync(process.execPath, args, { cwd: clone, encoding: 'utf8' })).toMatchObject({
    status: 2,
    stderr: 'The packages that Holds needs are not installed. Run: npm install\n',
  });
});
