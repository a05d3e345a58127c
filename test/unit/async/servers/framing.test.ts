import { expect, test } from 'vitest';
import { PostgresCodec } from '../../../../checker/async/servers/postgres/codec.ts';
import {
  bytesOf,
  message,
  queryMessage,
} from '../../../../checker/async/servers/postgres/messages.ts';
import { analyzeSql } from '../../../../checker/async/servers/postgres/sql.ts';
import { RedisCodec } from '../../../../checker/async/servers/redis/codec.ts';
import { encode } from '../../../../checker/async/servers/redis/resp.ts';
import { SessionChanges } from '../../../../checker/async/servers/sessions/changes.ts';
import type { Codec, WireRequest } from '../../../../checker/async/servers/wire.ts';

/** Feeds a codec one byte at a time, and returns the text of all that it reports. */
function bytewise<Wire extends WireRequest>(codec: Codec<Wire>, request: Buffer, response: Buffer) {
  const seen: string[] = [];
  const note = ({ text }: { readonly text: string }) => seen.push(text);
  for (const wire of [...request].flatMap((byte) => codec.readRequests(Buffer.of(byte)))) {
    note(wire);
    codec.expect(wire);
  }
  const listener = { onResponse: note, onMessage: note, onOther: () => seen.push('other') };
  for (const byte of response) codec.readResponses(Buffer.of(byte), listener);
  return seen;
}

test("PostgreSQL's messages may arrive in any pieces", () => {
  const response = [
    message('D', '\0\x01\0\0\0\x0242'),
    message('C', 'SELECT 1\0'),
    message('A', '\0\0\0\x07news\0hi\0'),
    message('Z', 'I'),
    message('N', '\0'),
  ];
  const codec = new PostgresCodec(false, () => undefined);
  const seen = bytewise(codec, queryMessage('SELECT\n  42').bytes, bytesOf(response));
  expect(seen).toEqual(['SELECT 42', 'news hi', '→ (42)', 'other']);
});

test("Redis's values may arrive in any pieces", () => {
  const response = '>3\r\n+message\r\n+news\r\n+hi\r\n%2\r\n+a\r\n$2\r\n\r\n\r\n+b\r\n_\r\n';
  const seen = bytewise(
    new RedisCodec(new SessionChanges()),
    encode(['hgetall', 'é']),
    Buffer.from(response),
  );
  expect(seen).toEqual(['HGETALL é', 'news hi', '→ [a, ··, b, null]']);
});

test.each([
  ["SELECT 'insert; copy' -- delete", { kind: 'step', writes: false, forbidden: undefined }],
  ['SELECT $f$; drop table t $f$, "update" FROM t', { writes: false, mayChangeSchema: false }],
  ['WITH gone AS (DELETE FROM t RETURNING 1) SELECT 1', { writes: true, fitsInTransaction: true }],
  ['/* traced */ SET x = 1; SAVEPOINT a;', { kind: 'setting' }],
  ['SET x = 1; UPDATE t SET n = 1', { kind: 'step', writes: true }],
  ['SELECT 1; COPY t FROM stdin', { forbidden: 'COPY' }],
  ['CREATE INDEX CONCURRENTLY ON t (n)', { fitsInTransaction: false, mayChangeSchema: true }],
  ['SELECT jobs."add"(1)', { writes: false, calls: ['jobs.add'] }],
  [
    "CREATE USER MAPPING FOR me SERVER s OPTIONS (password 'hush')",
    { text: expect.stringContaining("(password '…')") },
  ],
])('%s is classified by its keywords', (sql, expected) => {
  expect(analyzeSql(sql)).toMatchObject(expected);
});

test('long lists of columns are abbreviated, but a call of a function is not', () => {
  const columns = Array.from('abcdef', (letter) => `"t"."column_${letter}"`).join(', ');
  const call = `SELECT add_job(${'1, '.repeat(20)}1)`;
  const sql = `SELECT ${columns} FROM "public"."t"; INSERT INTO t (${columns}) TABLE u RETURNING ${columns}`;
  expect(analyzeSql(sql).text).toBe('SELECT … FROM t; INSERT INTO t (…) TABLE u RETURNING …');
  expect(analyzeSql(call).text).toBe(call);
});

test('the signature of a statement has no constants and no names of savepoints', () => {
  const signatureOf = (value: string, n: number) =>
    analyzeSql(`ROLLBACK TO SAVEPOINT s${n}; UPDATE t2 SET a = '${value}', b = ${n}`).signature;
  expect(signatureOf("it''s", 1)).toBe(signatureOf('other', 25));
  expect(signatureOf('a', 1)).toContain('t2');
});
