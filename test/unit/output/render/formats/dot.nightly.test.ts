import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the bundled Graphviz renders every committed graph without a warning', () => {
  const files = readdirSync('counterexamples', { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.dot'))
    .map((name) => `counterexamples/${name}`);
  const script = 'test/unit/output/render/render-dot-files.mjs';
  const { stdout, stderr } = spawnSync(process.execPath, [script, ...files], {
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  expect(stdout.trimEnd().split('\n')).toEqual(files);
});
