import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { readLines } from '../../../../checker/commands/io/lines.ts';
import { DAMAGED_LINE } from '../../../../checker/systems/log/entries.ts';

const folder = mkdtempSync(join(tmpdir(), 'holds-lines-'));
afterAll(() => rmSync(folder, { recursive: true }));

function linesIn(text: string | Buffer): readonly string[] {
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

const bytesOf = (...parts: readonly (string | readonly number[])[]) =>
  Buffer.concat(parts.map((part) => Buffer.from(part)));

test.each([
  ['inside a character of two bytes', bytesOf('a\ncaf', [0xc3]), ['a', 'caf']],
  ['inside a character of four bytes', bytesOf('é\né', [0xf0, 0x9f, 0x98]), ['é', 'é']],
  ['inside the first character of a line', bytesOf('a\n', [0xc3]), ['a', DAMAGED_LINE]],
  ['in zero bytes', bytesOf('a\n', '\0'.repeat(2 ** 21)), ['a', DAMAGED_LINE]],
  ['in zero bytes within a character', bytesOf('a\ncaf', [0xc3, 0, 0]), ['a', 'caf']],
])('a file that ends %s is read up to the damage', (_, bytes, lines) => {
  expect(linesIn(bytes)).toEqual(lines);
});

const NOT_UTF8 = 'it is not UTF-8 text';

test.each([
  [NOT_UTF8, gzipSync('a\n')],
  [NOT_UTF8, Buffer.from('\ufeffa\nb\n', 'utf16le')],
  ['line 1 contains zero bytes. Save the file as UTF-8', Buffer.from('a\nb\n', 'utf16le')],
  ['line 1 contains zero bytes', bytesOf('\0'.repeat(9), 'a\n')],
  ['line 3 contains zero bytes', bytesOf('a\nb\nc', '\0'.repeat(9), 'd\n')],
  [NOT_UTF8, bytesOf('a\ncaf', [0xe9], ' au lait')],
  [NOT_UTF8, bytesOf(`${'x'.repeat(1000)}\n`.repeat(2048), [0xe9], '\n')],
])('a file that is not text is rejected with the cause: %s', (cause, bytes) => {
  expect(() => linesIn(bytes)).toThrow(`a.log cannot be read: ${cause}`);
});

test('a line may span many chunks, up to a limit', () => {
  const long = '0123456'.repeat(2 ** 19);
  expect(linesIn(`a\n${long}\nb`).join('|') === `a|${long}|b`).toBe(true);
  const bytes = Buffer.alloc(129 * 2 ** 20, 'x');
  bytes.write('a\nb\n');
  expect(() => linesIn(bytes)).toThrow('a.log cannot be read: line 3 is longer than 128 MB.');
});
