import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWithSpecs, programOf, started } from './started.ts';

test('--version and JSON output give the version of package.json', async () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
  const holds = ['checker/commands/cli/holds.mjs', '--version'];
  expect(execFileSync(process.execPath, holds, { encoding: 'utf8' })).toBe(`${version}\n`);
  const { out } = await started(['lock-server', '--format', 'json']);
  expect(JSON.parse(out)).toMatchObject({ version, outcome: 'holds' });
});

test('a usage error: 2, in one line and without a stack trace', async () => {
  const { code, out, err } = await started(['raft', '--set', 'servers=zero']);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toMatch(/^.*Try servers=3\.\n$/);
});

test('a module with a syntax error: 2, with the place and the error, and no stack trace', async () => {
  const { code, out, err } = await started([], programOf('export const one = 1;\nconst two = ;\n'));
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain('program.ts:2:12');
  expect(err).toContain('Unexpected ";"');
  expect(err).not.toMatch(/^ +at /m);
});

test('writing to a frozen value throws, and functions and classes keep their names', async () => {
  const { code, out } = await started(
    ['one', '--two'],
    programOf(`
      import { Map as Table } from 'immutable';
      const Map = () => { const isFull = () => true; return isFull.name; };
      console.log(Map.name, Map(), Table().constructor.name);
      const state: { term: number } = Object.freeze({ term: 1 });
      const raise = () => { state.term = 2; };
      try { raise(); } catch (error) { console.log(raise.name, String(error)); }
      console.log(JSON.stringify(process.argv.slice(2)));`),
  );
  expect(code).toBe(0);
  expect(out).toMatch(
    /^Map isFull Map\nraise TypeError: Cannot assign to read only property 'term'/,
  );
  expect(out).toContain('["one","--two"]');
});

test.each([
  ['two-phase-commit', 'commits-on-first-yes'],
  // Its module is in a sub-folder of specs/.
  ['field-bugs/outbox-gap', 'publishes-whatever-it-sees'],
])('a counterexample of %s is written and drawn: 1', async (spec, variant) => {
  const cwd = folderWithSpecs();
  const { code } = await started([spec, '--variant', variant], 'check', {}, cwd);
  expect(code).toBe(1);
  const file = `counterexamples/${spec}/${variant}.svg`;
  // No drafts are left.
  expect(readdirSync(join(cwd, dirname(file)))).toHaveLength(3);
  expect(readFileSync(join(cwd, file), 'utf8')).toBe(readFileSync(file, 'utf8'));
});
