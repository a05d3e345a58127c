import { createHash, createHmac } from 'node:crypto';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { IncomingMessage, ServerResponse } from 'node:http';
import { Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { freshModules, inEveryOrder, reachable, spec } from '../../../../checker/index.ts';
import { folder } from '../../commands/cli/started.ts';
import { endsOf } from '../results.ts';

const project = mkdtempSync(join(folder, 'project-'));

const FILES = {
  'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
  'app.ts': `import { store } from '@/store';
    import { store as same } from './store/index.ts';
    import { limit } from '@/store/limits';
    import { Clock } from './clock.ts';
    import { folder, addOn } from './old/frame.cjs';
    export const run = (_?: Clock) => [store, same, limit, folder, typeof addOn];`,
  'store/index.ts': "export const store = 'real';",
  'store/limits.ts': 'export const limit = 1;',
  'clock.ts': 'export class Clock {}',
  'old/frame.cjs': `exports.folder = require('node:path').basename(__dirname);
    exports.addOn = () => require('an-add-on-that-is-not-installed');`,
  'singleton.ts': `globalThis.visitsOfApplication ??= [];
    export const run = () => visitsOfApplication.push('visit');`,
  'reads.ts': "import { stat } from 'node:fs';\nstat('.', () => {});",
  'awaits.ts': '\nawait 1;\nexport {};',
};
for (const [path, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(project, path)), { recursive: true });
  writeFileSync(join(project, path), text);
}

const load = (name: keyof typeof FILES, instead = {}) =>
  freshModules<{ run(): unknown }>(pathToFileURL(join(project, name)), instead);

const resultOf = async (run: () => Promise<unknown>) => (await endsOf(run)).ends.join();

test('fresh modules may use aliases, __dirname, optional packages and imports of types', async () => {
  const instead = { '@/store': { store: 'fake' }, './clock.ts': {} };
  expect(await resultOf(async () => load('app.ts', instead).run())).toBe(
    'done ["fake","fake",1,"old","function"]',
  );
});

test('the fresh modules of one process share their global variables, and two processes do not', async () => {
  const visit = async () => [load('singleton.ts').run(), load('singleton.ts').run()].join();
  const model = inEveryOrder({ name: 'visits', world: {}, tasks: { a: visit, b: visit } });
  const { outcome } = await check(
    spec(model, {
      about: 'a singleton',
      properties: [
        reachable('each counts alone', ({ a, b }) => a.result === '1,2' && b.result === '1,2'),
      ],
    }),
  );
  expect(outcome).toBe('holds');
});

test('a rejection inside fresh modules names the file and the line', async () => {
  await expect(endsOf(async () => load('reads.ts'))).rejects.toThrow(/fs.stat at \S*reads.ts:2,/);
  await expect(endsOf(async () => load('awaits.ts'))).rejects.toThrow(/awaits.ts:2: .* await/);
});

test('Web Crypto gives its real results, and operations with random results are rejected', async () => {
  const { subtle } = crypto;
  const data = Buffer.from('data');
  const hex = (bytes: ArrayBuffer) => Buffer.from(bytes).toString('hex');
  const hmac = { name: 'HMAC', hash: 'SHA-256' };
  const run = async () => {
    const key = await subtle.importKey('raw', data, hmac, false, ['sign']);
    return [
      hex(await subtle.digest('SHA-256', data)),
      hex(await subtle.sign('HMAC', key, data)),
      await subtle.verify('HMAC', key, data, data).catch(({ name }) => name),
    ];
  };
  const hashes = [createHash('sha256'), createHmac('sha256', data)];
  const expected = [...hashes.map((one) => one.update(data).digest('hex')), 'InvalidAccessError'];
  expect(await resultOf(run)).toBe(`done ${JSON.stringify(expected)}`);
  await expect(endsOf(() => subtle.generateKey(hmac, false, ['sign']))).rejects.toThrow(
    /generateKey HMAC at \S*applications.slow.test.ts:\d+, .* random/,
  );
});

test('a fake can replace the global fetch', async () => {
  class Net {
    urls: string[] = [];
    async fetch(url: string) {
      this.urls.push(url);
    }
  }
  const model = inEveryOrder({
    name: 'fetch',
    world: { net: new Net() },
    replaces: { net: globalThis },
    tasks: { a: () => fetch('data:,hello') },
  });
  const { outcome } = await check(
    spec(model, {
      about: 'fetch',
      properties: [reachable('asked', ({ net }) => net.urls[0] === 'data:,hello')],
    }),
  );
  expect(outcome).toBe('holds');
  expect(await (await fetch('data:,hello')).text()).toBe('hello');
});

test('a handler may write the head of a response, for which Node.js starts a timer', async () => {
  const request = new IncomingMessage(new Socket());
  const run = async () => new ServerResponse(request).writeHead(204).statusCode;
  expect(await resultOf(run)).toBe('done 204');
});
