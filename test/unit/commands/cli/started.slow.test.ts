import { spawn } from 'node:child_process';
import { expect, test } from 'vitest';
import { type Ended, ended } from './started.ts';

let end: Promise<Ended> | undefined;

test.fails('a test that waits for an endless process times out', { timeout: 50 }, async () => {
  end = ended(spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']));
  await end;
});

test('the process of that test is killed', async () => {
  expect(await end).toEqual({ code: null, out: '', err: '' });
});
