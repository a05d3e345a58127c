import { symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';
import { FILES, projectOf } from './application.ts';
import { CHECKER, door } from './door.ts';

test('modules and packages load in the command as under a test runner', {
  timeout: 120_000,
}, async () => {
  const names = Object.keys(FILES).flatMap((path) => /^src\/(.+)/.exec(path)?.[1] ?? []);
  const prints = names.map(
    (name) => `console.log('${name}', JSON.stringify((await import('../src/${name}')).seen));`,
  );
  const project = projectOf({
    'app.ts': [...prints, door].join('\n'),
    'fails.ts': "import { fail } from '../service/alarm.ts';\nfail();",
    'missing.ts': `import ${CHECKER};\nimport 'absent';`,
  });
  symlinkSync(resolve('node_modules/typescript'), join(project, 'node_modules/typescript'));
  const { code, out, err } = await started(['door'], 'check', {}, project);
  expect(err).toMatchInlineSnapshot(`
    "meta.ts ["src","meta.ts","x.txt"]
    common.cjs ["src","common.cjs","meta.ts"]
    optional.ts ["MODULE_NOT_FOUND","MODULE_NOT_FOUND","ERR_DLOPEN_FAILED"]
    computed.ts [true,true]
    sloppy.ts 8
    es-only.ts "es-only"
    workspace.ts ["price"]
    root-alias.ts 1
    metadata.ts ["Clock","Object"]
    Skipped: specs/fails.ts could not be loaded: late
      at service/alarm.ts:7
    Skipped: specs/missing.ts could not be loaded: Could not resolve "absent"
      specs/missing.ts:2:8: import 'absent';
    "
  `);
  expect(out).toContain('HOLDS  door');
  expect(code).toBe(0);
});
