import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { run } from '../unit/commands/cli/fake-io.ts';
import { specsIn } from './projects.ts';

test('--from continues a holds-trace/1 of async code, including its invisible steps', async () => {
  const set = 'test/compatibility/stored/async-trace-1';
  const saved = JSON.parse(readFileSync(`${set}/counterexamples/seats/claims-late.json`, 'utf8'));
  const begun = JSON.stringify({ ...saved, steps: saved.steps.slice(0, -1) });
  const { code, out } = await run(
    ['check', 'seats', '--from', 'begun.json'],
    await specsIn(`${set}/specs`),
    { files: new Map([['begun.json', begun]]) },
  );
  expect(out).toContain('fails after 6 steps, of which 5 come from the trace.');
  expect(code).toBe(1);
});
