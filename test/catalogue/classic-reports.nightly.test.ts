import { spawn } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { ended } from '../unit/commands/cli/started.ts';

const TERMINAL = 'data:text/javascript,Object.assign(process.stdout,{isTTY:true,columns:80})';

// Paxos and fencing have at least eight scopes each, and must also name those that skip a property.
test.each([
  ['raft', 30],
  ['paxos', 40],
  ['two-phase-commit', 30],
  ['fencing', 40],
])('the pass of %s fits a terminal of 80 by %i, with the next prompt', async (name, height) => {
  const args = ['--import', TERMINAL, 'checker/commands/cli/holds.mjs', 'check', name];
  const { out } = await ended(spawn(process.execPath, [...args, '--workers=1']));
  const lines = stripVTControlCharacters(out).split('\n');
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  expect(out).not.toMatch(/\d cell/);
  expect(lines.length, out).toBeLessThanOrEqual(height);
  expect(lines.findLast(Boolean)).toContain(`HOLDS  ${name}, within these bounds`);
});
