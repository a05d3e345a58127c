import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, programOf, started } from '../commands/cli/started.ts';

test('import.meta.url of a model is its own: a file beside it is found', async () => {
  writeFileSync(join(folder, 'beside.txt'), 'found');
  const program = programOf(
    `import { readFileSync } from 'node:fs';
    const baseUrl = 'and read';
    console.log(readFileSync(new URL('beside.txt', import.meta.url), 'utf8'), baseUrl);`,
    'reads-a-file',
  );
  expect(await started([], program)).toEqual({ code: 0, out: 'found and read\n', err: '' });
});
