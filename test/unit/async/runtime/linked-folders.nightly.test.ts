import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { freshModules } from '../../../../checker/index.ts';
import { folder } from '../../commands/cli/started.ts';
import { endsOf } from '../results.ts';

// As on macOS, where the temporary folder is in /var, which links to /private/var.
const real = join(folder, 'private/var');
mkdirSync(real, { recursive: true });
symlinkSync('private/var', join(folder, 'var'));
writeFileSync(join(real, 'clock.ts'), 'export class Clock {}');
writeFileSync(
  join(real, 'app.ts'),
  `import { Clock } from './clock.ts';
  import { store } from './generated.ts';
  export const run = (_?: Clock) => store;`,
);

test('behind a symbolic link, fresh modules can replace a missing file and an import of types', async () => {
  const instead = { './generated.ts': { store: 'fake' }, './clock.ts': {} };
  const url = pathToFileURL(join(folder, 'var/app.ts'));
  const { ends } = await endsOf(async () => freshModules<{ run(): string }>(url, instead).run());
  expect(ends.join()).toBe('done "fake"');
});
