/** Compares an upgraded copy of the project in manual-2.1/ with the files that 2.1 saved for it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '../unit/commands/cli/fake-io.ts';
import { interruptAt, started } from '../unit/commands/cli/started.ts';
import { FROZEN, upgradedCopy } from './frozen-project.ts';
import { expectSameEnding, specsIn, tracesIn } from './projects.ts';

const project = upgradedCopy();
const bugs = await specsIn(join(project, 'bugs'));
const specs = [...bugs, ...(await specsIn(join(project, 'specs')))];

// Digests depend on the bundler, so this needs the real command. It lists all changes before the row of its first check.
test('the guarantees are unchanged', async () => {
  const options = ['--all', '--workers', '1'];
  const { out, err } = await started(options, 'check', {}, project, interruptAt(/[✓✗] /));
  expect(out, err).toMatch(/^✓ /);
});

test.each(tracesIn(FROZEN))('%s replays', async (path) => {
  await expectSameEnding(path, specs);
});

test.each([
  ['log', 'lock-server', 'DIFFERS  logs/lock-server.jsonl:4'],
  ['history', 'store', 'not linearizable'],
  ['history', 'isolation', 'Write skew'],
])('%s finds the bug in logs/%s.jsonl', async (command, name, finding) => {
  const [module, log] = [`logs/${name}.ts`, `logs/${name}.jsonl`];
  const { code, out, err } = await run(
    [command, module, log],
    { [module]: () => import(join(project, module)) },
    {
      files: new Map(
        [module, log].map((path) => [path, readFileSync(join(project, path), 'utf8')]),
      ),
    },
  );
  expect({ code, out }, err).toEqual({ code: 1, out: expect.stringContaining(finding) });
});
