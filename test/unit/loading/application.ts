import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { projectWith } from './door.ts';

const METADATA = `{ "compilerOptions": {
  "experimentalDecorators": true,
  "emitDecoratorMetadata": true
} }`;

/** An application in which each module exports as `seen` what it has found out about its surroundings. */
export const FILES: Readonly<Record<string, string>> = {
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

export function projectOf(specs: Readonly<Record<string, string>>): string {
  const project = realpathSync(projectWith(specs));
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
  symlinkSync(join(project, 'packages/shop'), join(project, 'node_modules/shop'));
  return project;
}
