import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, programOf, started } from './started.ts';

test('a folder is rejected if a variable or a file that the model reads has changed', {
  timeout: 120_000,
}, async () => {
  const file = join(folder, 'allowed');
  const program = programOf(
    `import { readFileSync } from 'node:fs';
    import { behaviour, invariant, spec, system } from '${resolve('checker/index.ts')}';
    const allowed = Number(readFileSync('${file}', 'utf8'));
    export const counter = spec(
      system({
        name: 'counter',
        define: () => behaviour({ at: 0 }, { rise: ({ at }) => at < Number(process.env.MOST) && { at: at + 1 } }),
      }),
      { about: 'a counter', properties: [invariant('small', ({ at }) => at < allowed)] },
    );`,
    'reads-outside',
  );
  const searched = (most: string) =>
    started([program, '--disk', join(folder, 'outside')], 'check', { MOST: most });
  writeFileSync(file, '9');
  expect(await searched('5')).toMatchObject({ code: 0 });
  const other = await searched('12');
  expect(other).toMatchObject({ code: 2, out: '' });
  expect(other.err).toContain('the model reads the environment variable MOST, which has changed');
  writeFileSync(file, '3');
  const { code, err } = await searched('5');
  expect(code).toBe(2);
  expect(err).toContain(`the model reads the file ${file}, which has changed`);
});
