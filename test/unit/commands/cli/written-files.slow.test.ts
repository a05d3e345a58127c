import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, started } from './started.ts';

test('in a monorepo GitHub gets paths from its root, and a summary is continued', {
  timeout: 60_000,
}, async () => {
  const root = join(folder, 'monorepo');
  const here = join(root, 'packages/protocols');
  mkdirSync(here, { recursive: true });
  mkdirSync(join(root, '.git'));
  // Annotations name the real path of a file, which is the one that GitHub knows, so the sources are copies.
  for (const name of ['specs', 'models']) cpSync(name, join(here, name), { recursive: true });
  mkdirSync(join(here, 'checker'));
  const index = JSON.stringify(resolve('checker/index.ts'));
  writeFileSync(join(here, 'checker/index.ts'), `export * from ${index};\n`);
  writeFileSync(join(here, 'summary.md'), 'the command before\n');
  const outputs = ['sarif=a.sarif', 'github=-', 'summary=summary.md'];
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

  expect(readFileSync(join(here, 'summary.md'), 'utf8')).toMatch(
    /^the command before\n### VIOLATED/,
  );
});

// Windows has no /dev/null, and needs a privilege to create a link.
test.skipIf(process.platform === 'win32')('an output does not replace a link', async () => {
  const link = join(folder, 'discarded.txt');
  symlinkSync('/dev/null', link);
  const { code } = await started(['specs/lock-server.ts', '--output', `text=${link}`]);
  expect(code).toBe(0);
  expect(readlinkSync(link)).toBe('/dev/null');
});
