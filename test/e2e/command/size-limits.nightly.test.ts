/** Large inputs, and those past each limit of `docs/reference/size-limits.md` on files and nesting, under a cap on the heap and on time. */

import { mkdirSync, mkdtempSync, truncateSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, started } from '../../unit/commands/cli/started.ts';

const CAP = { timeout: 120_000 };

const MODULES = {
  'register.ts': `import { register } from '${resolve('checker/index.ts')}';
    export const object = register(0);`,
  'log.ts': `export { lockServerLog } from '${resolve('test/unit/systems/log/lock-server-log.ts')}';`,
};

/** A project with one of the large models as `specs/model.ts`, and a function that runs a command in it. */
function project(model = 'chain', megabytes = 300) {
  const cwd = mkdtempSync(join(folder, 'sizes-'));
  const write = (path: string, text: string) => writeFileSync(join(cwd, path), text);
  mkdirSync(join(cwd, 'specs'));
  write(
    'specs/model.ts',
    `export { ${model} } from '${resolve('test/unit/commands/cli/large-models.ts')}';`,
  );
  for (const [path, text] of Object.entries(MODULES)) write(path, text);
  const holds = async (line: string) => {
    const [command, ...args] = line.split(' ');
    const env = { NODE_OPTIONS: `--max-old-space-size=${megabytes}` };
    const { code, out, err } = await started(args, command, env, cwd);
    return { code, text: (out + err).replaceAll(/\s+/g, ' ') };
  };
  return { cwd, write, holds };
}

const ending = (code: number, text: string) => ({ code, text: expect.stringContaining(text) });

test.each([
  ['largeMap', 12_000, ending(0, 'HOLDS')],
  ['manyFields', 2000, ending(1, 'VIOLATED')],
  ['chain', 600, ending(2, 'nested more than 500 levels deep')],
  ['outbox', 91, ending(1, 'would be larger than 256 MB')],
])('%s of size %i', CAP, async (model, size, expected) => {
  const { holds } = project(model, model === 'outbox' ? 1000 : 300);
  expect(await holds(`check specs/model.ts --set size=${size}`)).toEqual(expected);
});

test('a trace of 18 MB is read again, and one of 300 MB is replaced', CAP, async () => {
  const { cwd, holds } = project('outbox');
  const trace = 'counterexamples/outbox/long.json';
  expect(await holds('check --all --update')).toMatchObject({ code: 0 });
  expect(await holds('check --all')).toMatchObject({ code: 0 });
  truncateSync(join(cwd, trace), 300 * 2 ** 20);
  expect(await holds(`replay ${trace}`)).toEqual(ending(2, 'larger than 256 MB'));
  expect(await holds('check --all --update')).toMatchObject({ code: 0 });
  expect(await holds(`replay ${trace}`)).toEqual(ending(0, 'confirmed'));
});

test('the trace of the deepest state is read again', CAP, async () => {
  const { holds } = project('deepMaps');
  expect(await holds('check deep-maps --set size=498')).toEqual(ending(1, 'VIOLATED'));
  const trace = 'counterexamples/deep-maps/set/waits.json';
  expect(await holds(`replay ${trace}`)).toEqual(ending(0, 'confirmed'));
});

const nested = (levels: number) => '['.repeat(levels) + ']'.repeat(levels);
const written = (value: string) =>
  `{"process": 1, "type": "invoke", "f": "write", "value": ${value}}\n{"process": 1, "type": "ok", "f": "write"}\n`;

test.each([
  ['history register.ts', () => written(nested(399)), ending(0, 'HOLDS')],
  [
    'history register.ts',
    () => written(nested(900)),
    ending(2, 'input:1 cannot be read: it is nested more than 400'),
  ],
  [
    'history register.ts',
    () => `{:process 1 :value ${nested(1e5)}}\n`,
    ending(2, 'input:1 cannot be read: it is nested more than 400'),
  ],
  ['history register.ts', () => 'x'.repeat(130 * 2 ** 20), ending(2, 'longer than 128 MB')],
  [
    'log log.ts',
    () => `{"value": ${nested(1e5)}}\n`,
    ending(2, 'input:1 cannot be read: it is nested more than 1000'),
  ],
  ['replay', () => nested(1e5), ending(2, 'nested more than 1600')],
])('%s, input %#', CAP, async (command, text, expected) => {
  const { write, holds } = project();
  write('input', text());
  expect(await holds(`${command} input`)).toEqual(expected);
});
