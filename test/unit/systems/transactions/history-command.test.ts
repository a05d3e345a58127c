import { expect, test } from 'vitest';
import { run } from '../../commands/cli/fake-io.ts';

const line = (process: number, type: string, ...value: readonly (readonly unknown[])[]) =>
  `${JSON.stringify({ process, type, f: 'txn', value })}\n`;

const checked = (text: string, isolation: unknown = 'serializable') =>
  run(
    ['history', 'si.ts', 'si.jsonl'],
    { 'si.ts': () => ({ isolation }) },
    {
      files: new Map([
        ['si.ts', ''],
        ['si.jsonl', text],
      ]),
    },
  );

const SKEW =
  line(1, 'invoke', ['r', 'x', null], ['append', 'y', 1]) +
  line(2, 'invoke', ['r', 'y', null], ['append', 'x', 1]) +
  line(1, 'ok', ['r', 'x', []], ['append', 'y', 1]) +
  line(2, 'ok', ['r', 'y', null], ['append', 'x', 1]);

test('a module with an isolation level checks transactions', async () => {
  const { code, out } = await checked(SKEW);
  expect(code).toBe(1);
  expect(out).toMatchInlineSnapshot(`
    "  VIOLATED  si.jsonl: 2 transactions, not serializable. The strongest level that the history satisfies is snapshot isolation.
      Write skew (G2-item):
      T1  process 1: read x: [], append 1 to y
      T2  process 2: read y: [], append 1 to x
      T1 did not see T2's append of 1 to x.
      T2 did not see T1's append of 1 to y.
      So each would have to come before the other.
      Snapshot isolation (REPEATABLE READ in PostgreSQL) allows this, but SERIALIZABLE does not.
    "
  `);
  expect(await checked(SKEW, 'snapshot isolation')).toMatchObject({ code: 0 });
});

test('an aborted transaction, one without a response, and lines from the nemesis', async () => {
  const others =
    line(3, 'invoke', ['append', 'x', 2]) +
    line(3, 'fail', ['append', 'x', 2]) +
    line(4, 'invoke', ['append', 'x', 3]) +
    line(4, 'info', ['append', 'x', 3]) +
    '{:process :nemesis, :type :info, :f :kill, :value {"n1" ""}}\n';
  const read = (...list: readonly number[]) =>
    line(5, 'invoke', ['r', 'x', null]) + line(5, 'ok', ['r', 'x', list]);
  expect(await checked(others + read())).toMatchObject({ code: 0 });
  expect(await checked(others + read(3))).toMatchObject({ code: 0 });
  expect((await checked(others + read(2))).out).toContain('Dirty read (G1a)');
});

test('a log may have only the completions of transactions, without f', async () => {
  const ends = [
    '{:process 1, :type :ok, :value [[:append :x 1]]}',
    '{:process 2, :type :ok, :value [[:r :x [1]] [:r :y [7]]]}',
    '{:process 1, :type :ok, :value [[:append :y 7]]}',
  ];
  expect((await checked(ends.join('\n'), 'strictly serializable')).code).toBe(0);
});

test.each([
  [SKEW + line(1, 'invoke') + line(1, 'invoke'), 'si.jsonl:6 cannot be read: process 1 has not'],
  [
    line(1, 'invoke', ['w', 'x', 1]),
    'it contains a write (w), but only reads and appends are supported',
  ],
  [
    line(1, 'invoke', ['append', 'x', 'a']),
    'append is neither a read (r) nor an append of a number',
  ],
  ['{"process":1,"type":"invoke","f":"read"}\n', 'its value must be a list of operations'],
  ['\n', 'si.jsonl contains no transactions. Expected lines such as'],
])('a file that cannot be read, %j: 2', async (text, said) => {
  const { code, err } = await checked(text);
  expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining(said) });
});

test('a level that does not exist: 2', async () => {
  expect((await checked(SKEW, 'repeatable read')).err).toContain(
    'si.ts: isolation is "repeatable read"; it must be one of',
  );
});

test('a reader that began before both writers is no stale read', async () => {
  const reader = (type: string, reply: unknown) =>
    line(1, type, ['r', 'post', []], ['r', 'reply', reply]);
  const writer = (process: number, key: string) =>
    line(process, 'invoke', ['append', key, 1]) + line(process, 'ok', ['append', key, 1]);
  const text = reader('invoke', null) + writer(2, 'post') + writer(3, 'reply') + reader('ok', [1]);
  expect((await checked(text, 'strictly serializable')).out).toMatchInlineSnapshot(`
    "  VIOLATED  si.jsonl: 3 transactions, not strictly serializable. The strongest level that the history satisfies is serializable.
      Causal reverse:
      T1  process 3: append 1 to reply
      T2  process 1: read post: [], read reply: [1]
      T3  process 2: append 1 to post
      T2 read T1's append of 1 to reply.
      T2 did not see T3's append of 1 to post.
      So T1 would have to come before T3, which ended before T1 began.
      SERIALIZABLE allows this, because it may reverse the order of two commits. A concurrent reader can then see the later one without the earlier.
    "
  `);
});
