import { afterEach, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { lockServerSpec } from '../../../../specs/lock-server.ts';

afterEach(() => {
  delete process.versions['bun'];
  delete process.versions['deno'];
});

test.each(['Bun', 'Deno'])('check() rejects %s in one line', async (runtime) => {
  process.versions[runtime.toLowerCase()] = '2.0.0';
  await expect(check(lockServerSpec)).rejects.toThrow(
    `Holds does not support ${runtime}. Run this test with Node.js.`,
  );
});
