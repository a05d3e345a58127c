import { expect, test } from 'vitest';
import { logOf } from '../../../checker/index.ts';
import { compareLog } from '../../../checker/systems/log/compare.ts';
import { LogLines } from '../../../checker/systems/log/lines.ts';
import type { LogMapping } from '../../../checker/systems/log/mapping.ts';
import { lockServer } from '../../../models/lock-server.ts';
import { lockServerLog, RUN } from './lock-server-log.ts';

/** What is explained of the text of a log, and what the report says of its lines. */
function read(text: string, mapping: LogMapping = lockServerLog) {
  const lines = new LogLines(mapping, { 'a.log': text.split('\n') });
  const { explained, differences } = compareLog(mapping, lines, lines).explanation;
  return { explained, differences: differences.length, notes: lines.notes };
}

const TEXTS = RUN.map((line) => JSON.stringify(line));
const WHOLE = `${TEXTS.join('\n')}\n`;
const cell = (text: string) => `"${text.replaceAll('"', '""')}"`;

test.each<readonly [string, string, readonly string[]]>([
  ['as it was written', WHOLE, []],
  ['with empty lines above', `\n \n${WHOLE}`, []],
  [
    'with a title above',
    `Locks, Monday\n\n${WHOLE}`,
    ['Lines skipped because they are not JSON: 1, starting at a.log:1.'],
  ],
  ['by a spreadsheet', `${TEXTS.map(cell).join('\n')}\n`, []],
  [
    'by a spreadsheet with more columns',
    `${TEXTS.map((text) => `${cell(text)};;`).join('\n')}\n`,
    [],
  ],
  ['without a last line end', TEXTS.join('\n'), []],
  ['as a list', `[${TEXTS.join(',\n')}]\n`, []],
  ['as a list with brackets of their own', `[\n${TEXTS.join(',\n')}\n]\n`, []],
])('a log that is saved %s is the same log', (_, text, notes) => {
  expect(read(text)).toEqual({ explained: 8, differences: 0, notes });
});

test('a list in one line', () => {
  expect(() => read(`[${TEXTS.join(',')}]\n`)).toThrow(
    "a.log:1: the mapping failed: TypeError: Cannot read properties of undefined (reading 'split'). This line is an array; put each element on its own line.",
  );
});

test('a last line that has no end is left out, and the report says so', () => {
  expect(read(TEXTS.join('\n').slice(0, -5))).toEqual({
    explained: 7,
    differences: 0,
    notes: ['a.log:8 is incomplete and was skipped. The complete line might change the verdict.'],
  });
});

test('a last line that may have been cut counts, and the report says so', () => {
  const mapping = logOf(lockServer, lockServerLog.spec, {
    set: { clients: 2 },
    names: { client: ['client-1', 'client-12'] },
    state: {},
    message: () => undefined,
    parse: (text) => ({ process: `client-${text}`, act: 'ask' }),
  });
  expect(read('12\n1', mapping)).toEqual({
    explained: 2,
    differences: 0,
    notes: [
      'a.log:2 is not terminated. If the file was truncated there, the verdict may be wrong.',
    ],
  });
});

test('two ids of 64 bits are two processes', () => {
  const ids = ['9007199254740992', '9007199254740993'];
  const mapping = logOf(lockServer, lockServerLog.spec, {
    set: { clients: 2 },
    names: { client: ids },
    state: { client: (phase) => ({ phase }) },
    message: () => undefined,
  });
  const text = ids.map((id) => `{"process": ${id}, "act": "ask", "after": {"phase": "waiting"}}\n`);
  expect(read(text.join(''), mapping)).toEqual({ explained: 2, differences: 0, notes: [] });
});
