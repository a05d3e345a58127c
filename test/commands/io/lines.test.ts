import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readLines } from '../../../checker/commands/io/lines.ts';

const folder = mkdtempSync(join(tmpdir(), 'holds-lines-'));
afterAll(() => rmSync(folder, { recursive: true }));

function linesIn(text: string): readonly string[] {
  const path = join(folder, 'a.log');
  writeFileSync(path, text);
  return [...readLines(path)];
}

test.each(['\n', '\r\n', '\r'])('lines may end with %j', (end) => {
  expect(linesIn(`\ufeffa${end}${end}b${end}`)).toEqual(['a', '', 'b', '']);
  expect(linesIn(`a${end}b`)).toEqual(['a', 'b']);
  // The file is read in parts of 2 ** 20 bytes, and this line end begins in the last byte of one.
  const lengths = linesIn(`${'x'.repeat(2 ** 20 - 1)}${end}b${end}c`).map(({ length }) => length);
  expect(lengths).toEqual([2 ** 20 - 1, 1, 1]);
});
