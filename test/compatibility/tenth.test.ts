import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkFile, jsonIn, projectOf, runScript } from './projects.ts';

// The project in tenth/ uses what commit 8340c747 added to 76c66194, `disconnect` and `onDisconnect`, and crashes with connections and in
// async code. That commit wrote its counterexamples/ and searches/.
const project = projectOf('tenth');

test('--all accepts the saved traces, diagrams, results and guarantees', async () => {
  const { code, out } = await runScript(project, 'check --all --strict --output json=report.json');
  expect(out).toContain('13 of 13 checks as expected');
  expect(jsonIn(project, 'report.json').guarantees).toEqual([]);
  expect(code).toBe(0);
});

test.each([
  ['feed', 'disconnect: 2', 'disconnect: 1', 'disconnect'],
  ['session-lock', "'holding') <= 1", "'holding') <= 2", 'one client holds the lock'],
  ['append', 'crash: 1, restart: 1', 'crash: 1, restart: 0', 'restart'],
])('the saved guarantees of %s expose a weaker check', async (name, before, after, subject) => {
  const copy = projectOf('tenth');
  const file = join(copy, `specs/${name}.ts`);
  writeFileSync(file, readFileSync(file, 'utf8').replace(before, after));
  const { code, out } = await runScript(copy, `check ${name} --all --workers 1 --format json`);
  expect(JSON.parse(out).guarantees).toMatchObject([{ text: expect.stringContaining(subject) }]);
  expect(code).toBe(1);
});

test.each([
  'append/appends-after-a-crash',
  'append/appends-after-a-loss',
  'feed/late-close',
  'feed/trusts-its-position',
  'resend/charges-again',
  'resend/never-resends',
  'session-lock/holder-is-cut-off',
])('the saved trace %s replays', async (name) => {
  const { code, out } = await runScript(project, `replay counterexamples/${name}.json`);
  expect(out).toContain('confirmed');
  expect(code).toBe(0);
});

test.each([
  ['lock-finished', ''],
  [
    'lock-unfinished',
    "--property 'no client writes after its successor' --set disconnect=3,crash=2,restart=1",
  ],
])(
  'the search in %s resumes or restarts, says so, and agrees with a new one',
  async (folder, options) => {
    const { states } = await checkFile(project, `session-lock.ts ${options}`);
    const report = await checkFile(project, `session-lock.ts ${options} --disk searches/${folder}`);
    expect(report).toMatchObject({ code: 0, outcome: 'holds', complete: true, states });
    expect(report.out).toMatch(/restored|resumed|restarted|from scratch/i);
  },
);
