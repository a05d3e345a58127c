import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';
import { CHECKER, door, projectWith } from './door.ts';
import { freshCounter } from './fresh-counter.ts';

test('a property may have a using declaration, whose resource is disposed of', async () => {
  const helper = `function isLocked(at: string) {
    let result = false;
    { using resource = { [Symbol.dispose]() { result = at === 'låst'; } }; }
    return result;
  }`;
  const project = projectWith({
    'door.ts': door.replace("at === 'låst'", 'isLocked(at)') + helper,
  });
  const { code, out, err } = await started(
    ['--all', '--update', '--workers', '1'],
    'check',
    {},
    project,
  );
  expect(code, out + err).toBe(0);
  expect(out).toMatch(/door +holds/);
});

test('freshModules works without process.getBuiltinModule, as on Node.js 20.15', async () => {
  const project = projectWith({});
  const files = { ...freshCounter(CHECKER), 'old.cjs': 'delete process.getBuiltinModule;' };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  const env = { NODE_OPTIONS: '--require ./old.cjs' };
  const { out, err } = await started(['fresh.mjs', '--workers', '1'], 'check', env, project);
  expect(out, err).toContain('HOLDS  fresh');
});
