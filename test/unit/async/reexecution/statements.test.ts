import { expect, test } from 'vitest';
import { formatCell } from '../../../../checker/async/servers/postgres/describe.ts';
import { shortenStatement } from '../../../../checker/async/tasks/step-text.ts';
import {
  keyedRows,
  rowChanges,
  rowOf,
  tableOf,
} from '../../../../checker/output/render/statements/rows.ts';

const columns = Array.from({ length: 30 }, (_, at) => `column${at} = ${at}`).join(', ');

test.each([
  ['after many columns', `update t set ${columns} where id = 7 and version = 3`],
  [
    'after a subquery',
    `update t set a = (select 1 where b), ${columns} where id = 7 and version = 3`,
  ],
  ['after a string', `update t set a = ' where (', ${columns} where id = 7 and version = 3`],
])('a shortened statement keeps its WHERE clause %s', (_, statement) => {
  expect(shortenStatement(statement)).toMatch(
    /^update t set .{80,90}… where id = 7 and version = 3$/,
  );
});

test('a statement without a WHERE clause loses its end', () => {
  expect(shortenStatement(`update t set ${columns}`)).toMatch(/^update t set .{116}…$/);
});

test('a changed row is shown as its key and the changed columns', () => {
  const stateWith = (lines: readonly object[], log: readonly object[]) =>
    keyedRows(
      JSON.parse(JSON.stringify({ db: { lines: { '#set': lines }, log: { '#set': log } } })),
      {
        'db.lines': ['order', 'item'],
      },
    );
  const pen = { order: 1, item: 'red pen', count: 1, note: 'x'.repeat(900) };
  const changes = rowChanges(
    stateWith([pen, { order: 1, item: 'ink', count: 1 }], []),
    stateWith(
      [
        { ...pen, count: 2 },
        { ...pen, order: 2 },
      ],
      [{ text: 'hi' }],
    ),
    [],
  );
  expect(changes).toEqual([
    'db.lines[1, "red pen"].count 1 → 2',
    'db.lines[1, ink] − {count 1}',
    'db.log + {text hi}',
    `db.lines[2, "red pen"] + {count 1, note ${'x'.repeat(79)}…`,
  ]);
  expect(changes.map(rowOf)).toEqual([
    'db.lines[1, "red pen"]',
    'db.lines[1, ink]',
    'db.log',
    'db.lines[2, "red pen"]',
  ]);
});

test.each(['My Schema.line items; --', 'quo"te'])('the table %s keeps its whole name', (table) => {
  const stateWith = (rows: readonly number[]) =>
    keyedRows({ db: { [table]: { '#set': rows } } }, {});
  const changes = rowChanges(stateWith([]), stateWith([1]), []);
  expect(changes.map(rowOf)).toEqual([`db.${JSON.stringify(table)}`]);
  expect(changes.map(tableOf)).toEqual([`db.${table}`]);
});

test('a quote in a value is doubled, as in SQL', () => {
  expect(formatCell(Buffer.from("x'y"))).toBe("'x''y'");
});
