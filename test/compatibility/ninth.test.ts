import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkFile, jsonIn, projectOf, runScript } from './projects.ts';

// The project in ninth/ uses what commit 76c66194 added to 12b2a487: an adversary, disk faults, `--property`, and rules in `--set`. That
// commit wrote its counterexamples/ and searches/, and produced every figure below.
const project = projectOf('ninth');

test('--all accepts the saved traces, diagrams, results and guarantees', async () => {
  const { code, out } = await runScript(project, 'check --all --strict --output json=report.json');
  expect(out).toContain('5 of 5 checks as expected');
  expect(jsonIn(project, 'report.json').guarantees).toEqual([]);
  expect(code).toBe(0);
});

test.each([
  ['store', 'tornWrite: 1', 'tornWrite: 0', 'tornWrite'],
  ['signed-vote', 'a.decided === b.decided', 'a.decided.length === b.decided.length', 'agreement'],
])('the saved guarantees of %s expose a weaker check', async (name, before, after, subject) => {
  const copy = projectOf('ninth');
  const file = join(copy, `specs/${name}.ts`);
  writeFileSync(file, readFileSync(file, 'utf8').replace(before, after));
  const { code, out } = await runScript(copy, `check ${name} --all --workers 1 --format json`);
  expect(JSON.parse(out).guarantees).toMatchObject([{ text: expect.stringContaining(subject) }]);
  expect(code).toBe(1);
});

test.each(['signed-vote/two-traitors', 'store/truncates-first', 'store/loses-its-disk'])(
  'the saved trace %s replays',
  async (name) => {
    const { code, out } = await runScript(project, `replay counterexamples/${name}.json`);
    expect(out).toContain('confirmed');
    expect(code).toBe(0);
  },
);

test('--set replaces a rule, and --property selects a property', async () => {
  const report = await checkFile(project, 'signed-vote.ts --set quorum=2 --property agreement');
  expect(report).toMatchObject({ code: 1, outcome: 'violated' });
});

// That release counted 281 and 91,398 states, because its crashes kept no messages on connections.
test.each([
  ['store-finished', 'keys=2', 364],
  ['store-unfinished', 'keys=7,disconnect=2', 156_486],
])('the search in %s resumes or restarts, and says so', async (folder, settings, states) => {
  const report = await checkFile(project, `store.ts --set ${settings} --disk searches/${folder}`);
  expect(report).toMatchObject({ code: 0, outcome: 'holds', complete: true, states });
  expect(report.out).toMatch(/restored|resumed|restarted|from scratch/i);
});
