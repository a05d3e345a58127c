import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';
import { door, projectWith } from './door.ts';

/** The project of `projectWith`, with modules that are imported by aliases, and a `tsconfig.json` that inherits these. */
function projectWithAliases(): string {
  const project = projectWith({
    'house.ts': `import { LOCKED } from '@/lib/limits';\n${door.replace('locked: true', 'locked: LOCKED')}`,
    'window.ts': "import { nothing } from '@/lib/faulty';\nexport const one = nothing;",
  });
  mkdirSync(join(project, 'settings'));
  mkdirSync(join(project, 'lib'));
  const files = {
    // As that of Next.js, which leaves JSX to others.
    'tsconfig.json':
      '{\n  // inherits\n  "extends": "./settings/base",\n  "compilerOptions": { "jsx": "preserve", },\n}\n',
    'settings/base.json': '{ "compilerOptions": { "paths": { "@/*": ["../*"] } } }',
    'lib/limits.ts': 'export const LOCKED: boolean = true;',
    'lib/faulty.ts': 'export const nothing = ;',
  };
  for (const [path, text] of Object.entries(files)) writeFileSync(join(project, path), text);
  return project;
}

test('models and specs may import by the aliases of the compiler, also in the page of a report', {
  timeout: 120_000,
}, async () => {
  const project = projectWithAliases();
  const report = ['door', '--variant', 'unlocked', '--report', 'page.html'];
  const { code, err } = await started(report, 'check', {}, project);
  expect({ code, err }).toEqual({
    code: 1,
    err: `Skipped: specs/window.ts could not be loaded, because it imports lib/faulty.ts: Unexpected ";"
  lib/faulty.ts:1:24: export const nothing = ;
  at specs/window.ts:1
`,
  });
  expect(readFileSync(join(project, 'page.html'), 'utf8')).toContain('a door');
});
