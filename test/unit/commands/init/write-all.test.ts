import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const { writeAll } = await import(resolve('checker/commands/init/write-all.mjs'));

test('if a file cannot be written, only the new files and folders are removed', () => {
  const project = mkdtempSync(join(tmpdir(), 'holds-init-'));
  onTestFinished(() => rmSync(project, { recursive: true, force: true }));
  mkdirSync(join(project, 'models'));
  const own = ['package.json', join('models', 'user.ts'), 'specs'];
  for (const name of own) writeFileSync(join(project, name), 'old');

  const planned = ['package.json', 'models/lock.ts', 'traces/lock/bug.json', 'specs/lock.ts'];
  expect(() => writeAll(new Map(planned.map((name) => [join(project, name), 'new'])))).toThrow(
    'lock.ts cannot be written',
  );

  expect(readdirSync(project, { recursive: true }).sort()).toEqual(['models', ...own].sort());
  for (const name of own) expect(readFileSync(join(project, name), 'utf8')).toBe('old');
});
