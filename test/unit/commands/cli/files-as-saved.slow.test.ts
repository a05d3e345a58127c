import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { door, projectWith } from '../../loading/door.ts';
import { started } from './started.ts';

test.each(['specs\\door', './specs/door.tsx', 'door.ts'])(
  '%s means specs/door.ts',
  async (word) => {
    const { code, out, err } = await started([word], 'check', {}, projectWith({ 'door.ts': door }));
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toContain('HOLDS  door');
  },
);

test('files are the same with the line ends and the byte-order mark of Windows', {
  timeout: 120_000,
}, async () => {
  const project = projectWith({ 'door.ts': door });
  const run = (args: readonly string[], command = 'check') => started(args, command, {}, project);
  await run(['--all', '--update']);
  const written = join(project, 'counterexamples/door');
  for (const name of readdirSync(written)) {
    const text = readFileSync(join(written, name), 'utf8');
    writeFileSync(join(written, name), `\ufeff${text.replaceAll('\n', '\r\n')}`);
  }
  const { code, out } = await run(['--all']);
  expect(out).toContain('2 of 2 checks as expected');
  expect(code).toBe(0);
  const trace = 'counterexamples/door/unlocked.json';
  expect((await run([trace], 'replay')).code).toBe(0);
  // As PowerShell saves what a command prints.
  writeFileSync(join(project, trace), readFileSync(join(project, trace), 'utf8'), 'utf16le');
  expect(await run([trace], 'replay')).toEqual({
    code: 2,
    out: '',
    err: `${trace} cannot be read: it is not UTF-8 text; save it as UTF-8, without compression.\n`,
  });
});
