import { fork } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';

test('a child process ends with its program, although its parent still listens', async () => {
  const file = resolve('checker/loading/child.mjs');
  const child = fork(file, { stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
  child.send({ file, script: 'throw new Error("it fails");', args: [], task: 'searches' });
  expect(await once(child, 'close')).toEqual([70, null]);
});
