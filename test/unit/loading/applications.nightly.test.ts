import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { started } from '../commands/cli/started.ts';
import { CHECKER, door, projectWith } from './door.ts';

const METADATA = `{ "compilerOptions": {
  "experimentalDecorators": true,
  "emitDecoratorMetadata": true
} }`;

/** An application in which each module exports as `seen` what it has found out about its surroundings. */
const FILES: Readonly<Record<string, string>> = {
  'src/meta.ts': `import { basename } from 'node:path';
    const { dirname, filename } = import.meta;
    export const seen = [dirname, filename, import.meta.resolve('./x.txt')].map((one) => basename(one));`,
  'src/common.cjs': `const { basename } = require('node:path');
    exports.seen = [__dirname, __filename, require.resolve('./meta.ts')].map((one) => basename(one));`,
  'src/optional.ts': `export { seen } from 'optional';`,
  'node_modules/optional/index.js': `const codeOf = (load) => { try { load(); } catch ({ code }) { return code; } };
    exports.seen = [() => require('absent'), () => require('./absent'), () => require('./add-on.node')].map(codeOf);`,
  'node_modules/optional/add-on.node': 'not a library',
  'src/computed.ts': `import driver from 'driver';
    const name = ['driver'].join();
    export const seen = [require(name) === driver, (await import(name)).default === driver];`,
  'node_modules/driver/index.js': 'module.exports = {};',
  'src/sloppy.ts': `export { default as seen } from 'sloppy';`,
  'node_modules/sloppy/index.js': 'with (Math) module.exports = max(1, 010);',
  'src/es-only.ts': `export { seen } from 'es-only';`,
  'node_modules/es-only/package.json': '{ "type": "module", "exports": { "import": "./main.js" } }',
  'node_modules/es-only/main.js': `export const seen = await Promise.resolve(import.meta.url.split('/').at(-2));`,
  'src/workspace.ts': `export { seen } from 'shop';`,
  'packages/shop/tsconfig.json':
    '{ "compilerOptions": { "target": "es2020", "paths": { "@/*": ["./lib/*"] } } }',
  'packages/shop/index.ts': `import { Item, price } from '@/items';
    class Cart { item?: Item; price = price; }
    export const seen = Object.keys(new Cart());`,
  'packages/shop/lib/items.ts': 'export interface Item {}\nexport const price = 1;',
  'src/root-alias.ts': `export { price as seen } from '@shop/items';`,
  'tsconfig.base.json':
    '{ "compilerOptions": { "paths": { "@shop/*": ["./packages/shop/lib/*"] } } }',
  'src/metadata.ts': `export { seen } from '../service/alarm.ts';`,
  'service/tsconfig.json': METADATA,
  'service/clock.ts': 'export class Clock {}\nexport interface Options {}',
  'service/alarm.ts': `import { Clock, Options } from './clock.ts';
    export const seen: string[] = [];
    Object.assign(Reflect, { metadata: (_: string, types: Function[]) => () => void seen.push(...types.map(({ name }) => name)) });
    const Service = (_: unknown) => {};
    @Service
    export class Alarm { constructor(clock: Clock, options: Options) {} }
    export const fail = () => { throw new Error('late'); };`,
};

function projectOf(specs: Readonly<Record<string, string>>): string {
  const project = realpathSync(projectWith(specs));
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
  symlinkSync(join(project, 'packages/shop'), join(project, 'node_modules/shop'));
  return project;
}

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

test('decorator metadata without a compiler is rejected with the location of the setting', {
  timeout: 120_000,
}, async () => {
  const project = projectOf({ 'alarm.ts': "import '../service/alarm.ts';" });
  const { code, err } = await started([], 'check', {}, project);
  expect(code).toBe(2);
  expect(err).toMatch(/emitDecoratorMetadata in \S+service.tsconfig\.json:3 .* Install/);
});
