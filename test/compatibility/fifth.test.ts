import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { projectOf, runScript } from './projects.ts';

// The project in fifth/ uses what commit 0a09183e added to 74154228: async code, the built-in fakes, and format 5 of `--disk`. That commit
// wrote its counterexamples/, searches/ and searches.json, and produced every figure below. The tests in fifth/test/ belong to the project.
// Later corrections have changed the counts of async code, so only its verdicts are compared.
const project = projectOf('fifth');

// Each test starts several processes.
vi.setConfig({ testTimeout: 180_000 });

const jsonIn = (folder: string, file: string) =>
  JSON.parse(readFileSync(join(folder, file), 'utf8'));

/** Runs `check`, and returns the exit code, the text report, and the fields of the JSON report. */
async function checked(line: string) {
  const { code, out } = await runScript(project, `check -- ${line} --output json=report.json`);
  return { code, out, ...jsonIn(project, 'report.json') };
}

const holds = (states: number, transitions: number, depth: number) => ({
  ...{ code: 0, outcome: 'holds', complete: true },
  ...{ states, transitions, depth },
});

const HOLDS = { code: 0, outcome: 'holds', complete: true };

test('--all accepts the saved traces, diagrams and results, and says what it compared', async () => {
  const { code, out } = await runScript(project, 'check -- --all');
  expect(out).toContain('only verdicts and visible steps were compared');
  expect(code).toBe(0);
});

test('--all --update writes the same verdicts, and the same counts for models', async () => {
  const copy = projectOf('fifth');
  expect(await runScript(copy, 'check -- --all --update')).toMatchObject({ code: 0 });
  const RESULTS = 'counterexamples/results.json';
  const COUNTS = ['states', 'transitions', 'depth', 'steps'];
  const expected = jsonIn('test/compatibility/fifth', RESULTS).map((one: { spec: string }) =>
    ['dial', 'poll'].includes(one.spec)
      ? one
      : JSON.parse(JSON.stringify(one, (key, value) => (COUNTS.includes(key) ? undefined : value))),
  );
  expect(jsonIn(copy, RESULTS)).toMatchObject(expected);
});

test.each([
  'dial/to-zero',
  'lease/paused',
  'points/a-conflict-after-the-badge',
  'points/read-committed',
  'poll/duplicated',
  'seats/claims-late',
  'worker/crashes',
  'worker/retries',
  'worker/stays-down',
  'worker/the-worker-has-charged',
  'worker/times-out',
  'worker/twice',
])('the saved trace %s replays', async (name) => {
  expect(await runScript(project, `replay counterexamples/${name}.json`)).toMatchObject({
    code: 0,
  });
});

test('--from continues a saved trace of async code, including its invisible steps', async () => {
  const saved = jsonIn(project, 'counterexamples/seats/claims-late.json');
  const begun = { ...saved, steps: saved.steps.slice(0, -1) };
  writeFileSync(join(project, 'begun.json'), JSON.stringify(begun));
  const { code, out } = await checked('seats --from begun.json');
  expect(out).toContain('fails after 6 steps, of which 5 come from the trace.');
  expect(code).toBe(1);
});

test.each([
  ['dial-finished', 'dial', holds(100, 198, 8)],
  ['dial-unfinished', 'dial --set positions=1009', holds(1008, 2014, 12)],
  ['poll-finished', 'poll', holds(16, 38, 6)],
  ['poll-unfinished', 'poll --set voters=5,loss=3 --symmetry off', holds(636, 2775, 10)],
  ['lease-unfinished', 'lease', HOLDS],
])('the search in %s resumes or restarts, and says so', async (folder, line, result) => {
  const report = await checked(`${line} --disk searches/${folder}`);
  expect(report).toMatchObject(result);
  expect(report.out).toMatch(/restored|resumed|restarted|from scratch|anew/i);
});

// The search in poll-begun stopped before its first checkpoint. The one in dial-plain switched to the plain engine, which wrote none.
test.each([
  ['poll-begun', 'poll', holds(16, 38, 6)],
  ['dial-plain', 'dial --set positions=20011', holds(20_010, 40_018, 17)],
])('the folder %s, which has no checkpoint, can be reused', async (folder, line, result) => {
  expect(await checked(`${line} --disk searches/${folder}`)).toMatchObject(result);
});

test('--keep accepts the saved file, and the larger searches have the same results', async () => {
  expect(await checked('poll --for 2m --keep searches.json')).toMatchObject({
    ...holds(16, 38, 6),
    beyond: { violation: null, scopes: [{ settings: [{ setting: 'voters', own: 3, to: 5 }] }] },
  });
  const kept = (folder: string) =>
    jsonIn(folder, 'searches.json').searches.map(
      ({ seconds, ...search }: { seconds: number }) => search,
    );
  expect(kept(project)).toEqual(kept('test/compatibility/fifth'));
});

test.each([
  ['dial', holds(100, 198, 8)],
  ['dial --set positions=20011 --workers 2', holds(20_010, 40_018, 17)],
  ['lease', HOLDS],
  ['seats --set interruptions=1', HOLDS],
])('--engine plain gives the same result for %s', async (line, result) => {
  expect(await checked(`${line} --engine plain`)).toMatchObject(result);
});

// The number of states at which a search stops after a violation depends on the engine, so only the trace is compared.
test.each([
  ['dial --variant to-zero', 7],
  ['lease --variant paused', 7],
])('--engine plain finds the violation of %s in %i steps', async (line, steps) => {
  const { code, outcome, properties } = await checked(`${line} --engine plain`);
  expect({ code, outcome }).toEqual({ code: 1, outcome: 'violated' });
  expect(properties[0].status).toBe('violated');
  expect(properties[0].trace.steps).toHaveLength(steps);
});

test('the bound `answers` limits the length of a task', async () => {
  expect(await checked('worker --scope crashes --set answers=2')).toMatchObject({
    code: 3,
    outcome: 'inconclusive',
  });
});
