import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const listed = readFileSync('test/slow-files.txt', 'utf8')
  .split(/\r?\n/)
  .filter((line) => line !== '' && !line.startsWith('#'));

test('every entry of slow-files.txt is a test file, so that a renamed one does not slow down npm test', () => {
  expect(listed.length).toBeGreaterThan(0);
  expect(listed.filter((path) => !/^test\/.*\.test\.ts$/.test(path) || !existsSync(path))).toEqual(
    [],
  );
});
