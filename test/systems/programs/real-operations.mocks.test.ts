import { randomBytes, scrypt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { type Client, endsOf } from './results.ts';

// The checker replaces setTimeout with the first model that has code. This file has its own process, so that this happens later.
const wait = setTimeout;
const random = crypto.getRandomValues.bind(crypto);
test.each<[string, () => unknown, RegExp]>([
  ['reads a file', () => readFile('package.json', 'utf8'), /the code uses fs.promises.readFile/],
  [
    'has saved a function for random numbers',
    async () => random(new Uint8Array(2)).length,
    /gets real random numbers from Node.js.*freshModules/,
  ],
  ['writes a file', () => writeFileSync('x', ''), /the code uses fs.writeFileSync/],
  ['hashes in another thread', () => promisify(scrypt)('a', 'b', 8), /runs in another thread/],
  [
    'has saved setTimeout',
    () => new Promise((then) => wait(then, 10)),
    /starts a real Node.js timer.*freshModules/,
  ],
])('code that %s is refused, and does not seem to wait', async (_, run, message) => {
  await expect(endsOf(run)).rejects.toThrow(message);
});

test('a function that ends at once is no such operation', async () => {
  const run = async () => [structuredClone([1]), gzipSync('x').length > 0];
  expect(await endsOf(run)).toEqual({ ends: ['done [[1],true]'], only: [] });
});

test('timers that Node.js makes from setTimeout work', async () => {
  const run = async ({ api }: { api: Client }) => {
    await promisify(setTimeout)(10);
    const signal = AbortSignal.timeout(5);
    await new Promise((then) => signal.addEventListener('abort', then));
    console.log('not shown');
    const bytes = await promisify(randomBytes)(3);
    return [await api.one(), Date.now() % 1000, signal.reason.name, bytes.length];
  };
  expect(await endsOf(run)).toEqual({ ends: ['done [1,15,"TimeoutError",3]'], only: [] });
});
