import { generateKeyPairSync, randomBytes, scrypt, scryptSync, sign } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { gzip, gzipSync } from 'node:zlib';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { Api, type Client, endsOf } from '../results.ts';

const specOf = (run: (world: { api: Client }) => unknown, replaces = {}) =>
  spec(inEveryOrder({ name: 'code', world: { api: new Api() }, tasks: { run }, replaces }), {
    about: 'some code',
    properties: [invariant('few calls', ({ api }) => api.calls < 2)],
  });

const pending = new Promise(() => {});
const { port1 } = new MessageChannel();
afterAll(() => port1.close());

test.each<[string, () => unknown, RegExp]>([
  ['reads a file', () => readFile('package.json', 'utf8'), /uses fs.promises.readFile/],
  ['hashes in another thread', () => promisify(scrypt)('a', 'b', 8), /in another thread/],
  ['compresses in another thread', () => promisify(gzip)('a'), /in another thread/],
  ['opens a channel', async () => void new MessageChannel(), /a MessageChannel/],
  ['posts to an open channel', async () => port1.postMessage(1), /message to another thread/],
  ['awaits a promise from outside', async () => await pending, /created outside the task/],
])('code that %s is rejected with its name and location', async (_, run, message) => {
  const error = await endsOf(run).catch(String);
  expect(error).toMatch(message);
  expect(error).toMatch(/ at test\/.*real-operations.slow.test.ts:\d+/);
});

test('rejected code that resumes later does not reach the objects that fakes replace', async () => {
  const [resumed, query] = [vi.fn(), vi.fn()];
  const real = { one: async () => void query() };
  const run = async () => {
    await promisify(scrypt)('a', 'b', 8);
    resumed();
    await real.one();
  };
  await expect(check(specOf(run, { api: real }))).rejects.toThrow(/in another thread/);
  await vi.waitFor(() => expect(resumed).toHaveBeenCalled());
  expect(query).not.toHaveBeenCalled();
});

test('synchronous functions of the same modules are allowed', async () => {
  const { privateKey } = generateKeyPairSync('ed25519');
  const run = async () => [
    structuredClone([1]),
    gzipSync('x').length > 0,
    scryptSync('a', 'b', 8, { N: 2 }).length,
    sign(null, Buffer.from('x'), privateKey).length,
    await new Response('body').text(),
    await new Blob(['blob']).text(),
    (await promisify(randomBytes)(3)).length,
  ];
  expect((await endsOf(run)).ends).toEqual(['done [[1],true,8,64,"body","blob",3]']);
});

test("a module's listener for unhandled rejections keeps every process alive", async () => {
  const listener = () => {};
  process.on('unhandledRejection', listener);
  onTestFinished(() => void process.off('unhandledRejection', listener));
  const run = async ({ api }: { api: Client }) => {
    void Promise.reject(new Error('logged'));
    return api.one();
  };
  expect((await endsOf(run)).ends).toEqual(['done 1']);
});
