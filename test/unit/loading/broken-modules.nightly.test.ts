import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';
import { CHECKER, door, projectWith } from './door.ts';

test('each module that cannot be loaded is reported with its error, and the others are loaded', {
  timeout: 120_000,
}, async () => {
  const project = projectWith({
    'awaits.ts': 'export const one = await new Promise(() => {});',
    'door.ts': door,
    'equals.ts': "export const one = (mode) => mode === { kind: 'idle' };",
    'exits.ts': 'process.exit(0);',
    'export.ts': `import { nosuch } from ${CHECKER};\nnosuch();`,
    'import.ts': "import { nosuch } from '../models/nosuch.ts';\nnosuch();",
    'latin1.ts': Buffer.from(door, 'latin1'),
    'latin1.mjs': Buffer.from(door, 'latin1'),
    'model.ts': "import { doorSpec } from './latin1.ts';\nexport const one = doorSpec;",
    'names.json': Buffer.from('{ "at": "låst" }', 'latin1'),
    'imports-names.ts': "import names from './names.json';\nexport const one = names;",
    'reads-names.ts': `import { readFileSync } from 'node:fs';
      export const one = readFileSync('specs/names.json', 'utf8');`,
    'reads-names-later.ts': `import { readFileSync } from 'node:fs';
      export const one = String(readFileSync('specs/names.json'));`,
    'syntax.ts': 'export const one = 1;\nconst two = ;\n',
    'twice.ts': 'export const one = { faults: { loss: 1 }, faults: {} };',
    'twice-elsewhere.ts': 'export const one = { size: 1, size: 2 };',
    'wide.ts': Buffer.from(`\ufeff${door}`, 'utf16le'),
    'wide-without-mark.ts': Buffer.from(door, 'utf16le'),
    // What macOS and editors leave beside a file.
    '._door.ts': Uint8Array.of(0, 5, 22, 7),
    'door.ts~': 'const',
  });
  symlinkSync('somebody@somewhere', join(project, 'specs/.#door.ts'));
  symlinkSync('nowhere.ts', join(project, 'specs/link.ts'));
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  const { code, out, err } = await started([], 'check', {}, project);
  expect({ code, out }).toEqual({
    code: 2,
    out: 'door  a door\n\nTo check one: npm run check door\n',
  });
  expect(err.replaceAll(project, '').replaceAll(/"\S*checker/g, '"checker')).toMatchInlineSnapshot(`
    "Skipped: specs/awaits.ts could not be loaded: a top-level await waits for a promise that never settles.
    Skipped: specs/equals.ts could not be loaded: Comparison using the "===" operator here is always false. A new object is never identical to another one, so compare its fields instead
      specs/equals.ts:1:35: export const one = (mode) => mode === { kind: 'idle' };
    Skipped: specs/exits.ts could not be loaded: Calling process.exit is not allowed, because it would end the check without a result.
    Skipped: specs/export.ts could not be loaded: No matching export in "checker/index.ts" for import "nosuch"
      specs/export.ts:1:10: import { nosuch } from "checker/index.ts";
    Skipped: specs/import.ts could not be loaded: Could not resolve "../models/nosuch.ts"
      specs/import.ts:1:24: import { nosuch } from '../models/nosuch.ts';
    Skipped: specs/imports-names.ts could not be loaded, because it imports specs/names.json: it is not UTF-8 text; save it as UTF-8, without compression
      at specs/imports-names.ts:1
    Skipped: specs/latin1.mjs could not be loaded: it is not UTF-8 text; save it as UTF-8, without compression
    Skipped: specs/latin1.ts could not be loaded: it is not UTF-8 text; save it as UTF-8, without compression
    Skipped: specs/link.ts could not be loaded: Could not resolve "/specs/link.ts"
    Skipped: specs/model.ts could not be loaded, because it imports specs/latin1.ts: it is not UTF-8 text; save it as UTF-8, without compression
      at specs/model.ts:1
    Skipped: specs/reads-names-later.ts could not be loaded: A model reads specs/names.json as UTF-8, but it is not.
    Skipped: specs/reads-names.ts could not be loaded: A model reads specs/names.json as UTF-8, but it is not.
    Skipped: specs/syntax.ts could not be loaded: Unexpected ";"
      specs/syntax.ts:2:13: const two = ;
    Skipped: specs/twice.ts could not be loaded: Duplicate key "faults" in object literal. The second would override the first, so merge them
      specs/twice.ts:1:43: export const one = { faults: { loss: 1 }, faults: {} };
    Skipped: specs/wide-without-mark.ts could not be loaded: it is not UTF-8 text; save it as UTF-8, without compression
    Skipped: specs/wide.ts could not be loaded: it is not UTF-8 text; save it as UTF-8, without compression
    "
  `);
});

test('a spec in the module of its name is loaded alone, also in the fresh copy', async () => {
  // A changed outer variable makes Holds compare the model with a freshly loaded copy.
  const counting = `let calls = 0;\n${door.replace('() => !locked', '() => ++calls > 0 && !locked')}`;
  const project = projectWith({ 'door.ts': counting, 'twin.ts': door });
  const { code, out, err } = await started(['door'], 'check', {}, project);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain('HOLDS  door');
});

test('a module whose asynchronous work fails later is named', async () => {
  const connects = "setTimeout(() => { throw new Error('no server'); }, 0);";
  const project = projectWith({ 'house.ts': door, 'users.ts': connects });
  const { code, err } = await started(['door'], 'check', {}, project);
  expect({ code, err }).toMatchInlineSnapshot(`
    {
      "code": 2,
      "err": "specs/users.ts started a background operation, such as a connection, when it was loaded, and that operation has now failed: no server
    No further specs can be checked. Start the operation in a function that is called later, or use freshModules to replace the module that starts it.
    ",
    }
  `);
});
