import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { project, reportOf } from './cubes.ts';

test('a pass has exact counts, an audit and a shortest witness, and each state is expanded once', async () => {
  const report = await reportOf('cube --set size=60');
  expect(report).toMatchObject({
    ...{ code: 0, verdict: 'HOLDS', strategy: 'parallel', workers: 2 },
    ...{ states: 61 ** 3, transitions: 3 * 60 * 61 ** 2, depth: 180, audit: { isWhole: false } },
    properties: [{ status: 'holds' }, { trace: { steps: { length: 20 } } }],
  });
  const [first, second] = report.threads.expansions;
  expect([first + second, second > 0]).toEqual([61 ** 3, true]);
});

test("a variant's shortest counterexample is not written to its recorded files", async () => {
  const { properties } = await reportOf('cube --variant tight');
  expect(properties[0].trace.steps).toHaveLength(40);
  expect(readdirSync(join(project, 'counterexamples/cube'))).toEqual(['parallel']);
});
