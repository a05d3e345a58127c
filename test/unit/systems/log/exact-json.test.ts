import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseExactJson } from '../../../../checker/language/exact-json.ts';

test('integers that JavaScript would round become strings', () => {
  expect(
    parseExactJson(
      '{"id": 9007199254740993, "ids": [-9007199254740993,9007199254740991], "at": 1e30}',
    ),
  ).toEqual({ id: '9007199254740993', ids: ['-9007199254740993', 9007199254740991], at: 1e30 });
});

const isRounded = (value: unknown) =>
  Number.isInteger(value) && !Number.isSafeInteger(value) && !String(value).includes('e');

test('everything else is parsed as by JSON.parse, including digits and quotes in strings', () => {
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

test('a string of 30 MB is read', () => {
  const text = '"'.repeat(1e6) + 'x'.repeat(28e6);
  expect(parseExactJson(JSON.stringify(text))).toBe(text);
});
