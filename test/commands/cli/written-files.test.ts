import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, started } from './started.ts';

test('in a monorepo GitHub gets paths from its root; links stay, and a summary is continued', {
  timeout: 60_000,
}, async () => {
  const root = join(folder, 'monorepo');
  const here = join(root, 'packages/protocols');
  mkdirSync(here, { recursive: true });
  mkdirSync(join(root, '.git'));
  // Annotations name the real path of a file, which is the one that GitHub knows, so the sources are copies.
  for (const name of ['specs', 'models']) cpSync(name, join(here, name), { recursive: true });
  symlinkSync(resolve('checker'), join(here, 'checker'));
  symlinkSync('/dev/null', join(here, 'report.txt'));
  writeFileSync(join(here, 'summary.md'), 'the command before\n');
  const outputs = ['sarif=a.sarif', 'github=-', 'text=report.txt', 'summary=summary.md'];
  const { code, out } = await started(
    ['specs/lost-update.ts', '--variant', 'bare', ...outputs.flatMap((one) => ['--output', one])],
    'check',
    {},
    here,
  );
  expect(code).toBe(1);

  const [, annotated = ''] = /^::error file=([^,]+),line=\d+/m.exec(out) ?? [];
  expect(annotated).toBe('packages/protocols/specs/lost-update.ts');
  const uris = readFileSync(join(here, 'a.sarif'), 'utf8').matchAll(/"uri": "(.*)"/g);
  const files = [...new Set(Array.from(uris, ([, uri = '']) => uri))];
  expect(files).toContain('packages/protocols/models/lost-update.ts');
  expect(files.filter((file) => !existsSync(join(root, file)))).toEqual([]);

  expect(lstatSync(join(here, 'report.txt')).isSymbolicLink()).toBe(true);
  expect(readlinkSync(join(here, 'report.txt'))).toBe('/dev/null');
  expect(readFileSync(join(here, 'summary.md'), 'utf8')).toMatch(
    /^the command before\n### VIOLATED/,
  );
});
