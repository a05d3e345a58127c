import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  escapeInvisible,
  escapeWorkflowCommands,
  formatJsonFile,
} from '../../../../checker/language/values/escape.ts';

test('invisible characters are escaped, and other strings are unchanged', () => {
  expect(escapeInvisible('a\u001b[31m\n\u202eb\ud800\u{1ffff}\u200b')).toBe(
    'a\\u001b[31m\\n\\u202eb\\ud800\\ud83f\\udfff\\u200b',
  );
  const text = 'naïve → 日本語 👩‍👩‍👧 ❤️ \\u202e {"a": 1}';
  expect(escapeInvisible(text)).toBe(text);
});

test('JSON keeps its value', () => {
  const texts = fc.array(fc.string({ unit: 'binary' }));
  fc.assert(
    fc.property(texts, fc.constantFrom('\u202e', '\ufffe', '::a', '##[b'), (some, more) => {
      const data = { [more]: [...some, more] };
      expect(JSON.parse(escapeWorkflowCommands(formatJsonFile(data)))).toEqual(data);
    }),
  );
});

/** Whether GitHub may read a line of a job's output as a command. */
const isCommand = (line: string): boolean => line.trimStart().startsWith('::') || /##\[/.test(line);

test('no line of an output is a command of GitHub', () => {
  const parts = fc.constantFrom(':', '::', '#', '##[', ' ', '\n', '\u00a0', 'error', ']');
  fc.assert(
    fc.property(fc.array(parts), (some) => {
      expect(escapeWorkflowCommands(some.join('')).split('\n').filter(isCommand)).toEqual([]);
    }),
  );
  expect(escapeWorkflowCommands('a::b\n  ::error::c ##[d]')).toBe(
    'a::b\n  \\u003a:error::c #\\u0023[d]',
  );
});
