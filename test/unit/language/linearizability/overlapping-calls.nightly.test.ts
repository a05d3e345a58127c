import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { started } from '../../commands/cli/started.ts';

const FILE = 'test/unit/language/linearizability/timed-out-call.ts';

test('the error names the pending call, its location and the recipe', async () => {
  const lines = readFileSync(FILE, 'utf8').split('\n');
  const { code, err } = await started([FILE]);
  expect(code).toBe(2);
  expect(err).toContain('client invokes {kind read} while {kind write, value 1} is pending');
  expect(err).toContain(`at ${FILE}:${1 + lines.findIndex((line) => line.includes('invoked:'))}`);
  const [, heading, page = ''] = /see "(.*)" in (\S+\.md)/.exec(err) ?? [];
  expect(readFileSync(page, 'utf8').split(/\r?\n/)).toContain(`## ${heading}`);
});
