import { spawn } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { ended } from '../unit/commands/cli/started.ts';

const TERMINAL = 'data:text/javascript,Object.assign(process.stdout,{isTTY:true,columns:80})';

test.each(['raft', 'paxos', 'two-phase-commit', 'fencing'])(
  'the pass of %s fits a terminal of 80 by 30, with the next prompt',
  async (name) => {
    const args = ['--import', TERMINAL, 'checker/commands/cli/holds.mjs', 'check', name];
    const { out } = await ended(spawn(process.execPath, [...args, '--workers=1']));
    const lines = stripVTControlCharacters(out).split('\n');
    expect(lines.filter(({ length }) => length > 80)).toEqual([]);
    expect(out).not.toMatch(/\d cell/);
    expect(lines.length, out).toBeLessThanOrEqual(30);
    expect(lines.findLast(Boolean)).toContain(`HOLDS  ${name}, within these bounds`);
  },
);
