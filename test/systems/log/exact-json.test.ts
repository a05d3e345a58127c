import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseExactJson } from '../../../checker/language/exact-json.ts';

test('whole numbers that JavaScript would round become texts', () => {
  expect(
    parseExactJson(
      '{"id": 9007199254740993, "ids": [-9007199254740993,9007199254740991], "at": 1e30}',
    ),
  ).toEqual({ id: '9007199254740993', ids: ['-9007199254740993', 9007199254740991], at: 1e30 });
});

const isRounded = (value: unknown) =>
  Number.isInteger(value) && !Number.isSafeInteger(value) && !String(value).includes('e');

test('all else is as JSON.parse reads it, also digits and quotes in texts', () => {
  fc.assert(
    fc.property(fc.json(), (text) => {
      expect(parseExactJson(text)).toEqual(
        JSON.parse(text, (_, value) => (isRounded(value) ? String(value) : value)),
      );
    }),
  );
  const text = JSON.stringify({ '"1234567890123456789"': '\\"1234567890123456789\\' });
  expect(parseExactJson(text)).toEqual(JSON.parse(text));
  expect(() => parseExactJson('{"a": 1')).toThrow(SyntaxError);
});

test('a text of 30 MB is read', () => {
  const text = '"'.repeat(1e6) + 'x'.repeat(28e6);
  expect(parseExactJson(JSON.stringify(text))).toBe(text);
});
