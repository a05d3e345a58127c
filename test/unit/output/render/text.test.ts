import fc from 'fast-check';
import { expect, test } from 'vitest';
import { CHANGE } from '../../../../checker/output/render/chart-style.ts';
import { textWidth, wrapText } from '../../../../checker/output/render/text.ts';

const style = { size: 10, colour: '#000000' };

test('breaks between words, and indents later lines', () => {
  expect(wrapText('one two three four', style, 64).lines).toEqual([
    'one two',
    '\u00a0\u00a0three four',
  ]);
});

test('breaks a long word after a comma', () => {
  expect(wrapText('{kind:append,term:12,commit:3}', style, 100).lines).toEqual([
    '{kind:append,',
    '\u00a0\u00a0term:12,',
    '\u00a0\u00a0commit:3}',
  ]);
});

test('no line is too wide, and no text is lost', () => {
  fc.assert(
    fc.property(fc.array(fc.stringMatching(/^[a-zA-Z→]{1,30}$/), { maxLength: 6 }), (words) => {
      const { lines } = wrapText(words.join(' '), style, 120);
      for (const line of lines) expect(textWidth(line, style)).toBeLessThanOrEqual(120);
      if (!lines.includes('…')) expect(lines.join('').replaceAll(/\s/g, '')).toBe(words.join(''));
    }),
  );
});

test('bold text is wider', () => {
  expect(textWidth('receives', { ...style, bold: true })).toBeGreaterThan(
    textWidth('receives', style),
  );
});

test('characters that SVG cannot contain become escapes', () => {
  expect(wrapText('a\nb\u0000c\ud800d', style, 200).lines).toEqual(['a\\nb\\u0000c\\ud800d']);
});

test('a line breaks between fields', () => {
  const { lines } = wrapText('matchIndex + {server-2: 0, server-3: 0}', CHANGE, 190);
  expect(lines.map((line) => line.trim())).toEqual(['matchIndex + {server-2: 0,', 'server-3: 0}']);
});
