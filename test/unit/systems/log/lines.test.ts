import { expect, test } from 'vitest';
import { logOf } from '../../../../checker/index.ts';
import { DAMAGED_LINE } from '../../../../checker/systems/log/entries.ts';
import { LogLines } from '../../../../checker/systems/log/lines.ts';
import type { LogMapping } from '../../../../checker/systems/log/mapping.ts';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { lockServer } from '../../../../models/lock-server.ts';
import { lockServerLog, RUN } from './lock-server-log.ts';

/** What is explained of the text of a log, and what the report says of its lines. */
function read(text: string, mapping: LogMapping = lockServerLog) {
  const lines = new LogLines(mapping, { 'a.log': text.split('\n') });
  const { matched, mismatches } = validateLog(mapping, lines, lines).result;
  return { matched, mismatches: mismatches.length, notes: lines.notes };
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
  ['in colour', `${TEXTS.map((text) => `\x1b[1;32m${text}\x1b[0m`).join('\n')}\n`, []],
  [
    'with a damaged end',
    WHOLE + DAMAGED_LINE,
    ['a.log:9 is incomplete and was skipped. The complete line might change the verdict.'],
  ],
  ['without a last line end', TEXTS.join('\n'), []],
  ['as a list', `[${TEXTS.join(',\n')}]\n`, []],
  ['as a list with brackets of their own', `[\n${TEXTS.join(',\n')}\n]\n`, []],
  ['as a list in one line', JSON.stringify(RUN), []],
  ['as a pretty-printed list', JSON.stringify(RUN, null, 2), []],
  ['as pretty-printed objects', RUN.map((one) => JSON.stringify(one, null, 2)).join('\n'), []],
])('a log that is saved %s is the same log', (_, text, notes) => {
  expect(read(text)).toEqual({ matched: 8, mismatches: 0, notes });
});

test.each([
  ['in one line', `[${TEXTS.join(',')}]`, 'a.log:1 (entry 3)'],
  ['with an entry in each line', `Locks\n[\n${TEXTS.join(',\n')}\n]\n`, 'a.log:5'],
  [
    'over many lines',
    `[${TEXTS.join(',\n\n')
      .replaceAll('{', '{\n')
      .replace(/(?<!^|,\n\n)\{\n/g, '{')}]`,
    'a.log:7',
  ],
])('the location of the third entry of an array %s', (_, text, place) => {
  const lines = new LogLines(lockServerLog, { 'a.log': text.split('\n') });
  const read = [...lines];
  const third = read.findIndex((one) => JSON.stringify(one) === TEXTS[2]);
  expect(lines.locationOf(third + 1)).toBe(place);
});

test('a broken entry of an array is named, and hides no later entry', () => {
  const texts = TEXTS.with(2, TEXTS[2]!.slice(0, -1));
  expect(() => read(`[\n${texts.join(',\n')}\n]`)).toThrow('a.log:4 cannot be read');
});

test('brackets and commas in the strings of an array mean nothing', () => {
  const all = [{ text: '"}], [{\\' }, { text: '' }];
  expect([...new LogLines(lockServerLog, { log: [JSON.stringify(all)] })]).toEqual(all);
});

test('lines that are arrays stay lines', () => {
  const all = [[{ a: 1 }, 2], [{ a: 3 }]];
  const log = all.map((one) => JSON.stringify(one));
  expect([...new LogLines(lockServerLog, { log })]).toEqual(all);
});

test('a truncated array is read up to its last whole entry', () => {
  expect(read(`[${TEXTS.join(',')}`.slice(0, -5))).toEqual({
    matched: 7,
    mismatches: 0,
    notes: [
      'a.log:1 (entry 8) is incomplete and was skipped. The complete line might change the verdict.',
    ],
  });
});

test('an incomplete last line is skipped, and the report says so', () => {
  expect(read(TEXTS.join('\n').slice(0, -5))).toEqual({
    matched: 7,
    mismatches: 0,
    notes: ['a.log:8 is incomplete and was skipped. The complete line might change the verdict.'],
  });
});

test('a last line that may be truncated counts, and the report says so', () => {
  const mapping = logOf(lockServer, lockServerLog.spec, {
    set: { clients: 2 },
    names: { client: ['client-1', 'client-12'] },
    state: {},
    message: () => undefined,
    parse: (text) => ({ process: `client-${text}`, act: 'ask' }),
  });
  expect(read('12\n1', mapping)).toEqual({
    matched: 2,
    mismatches: 0,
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
  expect(read(text.join(''), mapping)).toEqual({ matched: 2, mismatches: 0, notes: [] });
});

test('a value that is nested too deeply is rejected with its line', () => {
  const value = `${'['.repeat(1e5)}${']'.repeat(1e5)}`;
  const line = `{"process": "client-1", "act": "ask", "after": {"phase": ${value}}}`;
  expect(() => read(WHOLE + line)).toThrow(
    'a.log:9 cannot be read: it is nested more than 1000 levels deep.',
  );
});

test.each<readonly [string, (entries: readonly object[]) => string]>([
  ['a JSON array', (entries) => JSON.stringify(entries, null, 2)],
  [
    'coloured lines',
    (entries) => entries.map((one) => `\x1b[32m${JSON.stringify(one)}\n`).join(''),
  ],
  ['a spreadsheet', (entries) => entries.map((one) => `${cell(JSON.stringify(one))}\n`).join('')],
])('a string of 12 MB is read in %s', (_, format) => {
  const entries = [{ payload: `${'x'.repeat(12e6)}"}\\` }, { next: '' }];
  const lines = new LogLines(lockServerLog, { 'a.log': format(entries).split('\n') });
  expect([...lines].filter(Boolean)).toEqual(entries);
});
