import { expect, test } from 'vitest';
import { casRegister, keyValueMap, lock, register } from '../../../../checker/index.ts';
import { checkHistoryFile } from '../../../../checker/systems/histories/check-file.ts';
import type { HistoryModule } from '../../../../checker/systems/histories/read-history.ts';
import { DAMAGED_LINE } from '../../../../checker/systems/log/entries.ts';

/** The outcome for the lines of a file, each with its end. */
function checked(module: unknown, ...lines: readonly string[]) {
  const { outcome, text } = checkHistoryFile('one.log', [...lines, ''], module as HistoryModule);
  return `${outcome}: ${text}`;
}

const REGISTER = { object: register<unknown>(null) };

/** Lines of calls that follow one another: `f key value answer`. */
const lines = (...calls: readonly (readonly [string, unknown, unknown, unknown])[]) =>
  calls.flatMap(([f, key, value, answer]) => [
    JSON.stringify({ process: 'a', type: 'invoke', f, key, value }),
    JSON.stringify({ process: 'a', type: 'ok', f, key, value: answer }),
  ]);

const OF_TWO = lines(['write', 'x', 1, 1], ['write', 'y', 2, 2], ['read', 'x', null, 1]);
const STALE = lines(['write', 'x', 1, 1], ['write', 'x', 2, 2], ['read', 'x', null, 1]);

test('a key in a line names a separate object', () => {
  expect(checked(REGISTER, ...OF_TWO)).toBe(
    'holds: linearizable, with 3 completed operations.\n  The history has 2 keys, which were checked independently.',
  );
  expect(checked(REGISTER, ...STALE)).toMatch(/^violated/);
  const locks = lines(['acquire', 'x', null, null], ['acquire', 'y', null, null]);
  expect(checked({ object: lock() }, ...locks)).toMatch(/^holds/);
  // Also with calls of the user's own.
  const call = ({ f, value }: { f: string; value: unknown }) =>
    f === 'write' ? { kind: 'write', value } : { kind: 'read' };
  expect(checked({ ...REGISTER, call }, ...OF_TWO)).toMatch(/^holds/);
});

test('the keys of a map are passed to the map', () => {
  const calls = lines(['put', 'x', 1, 1], ['put', 'y', 2, 2], ['get', 'x', null, 1]);
  expect(checked({ object: keyValueMap() }, ...calls)).toContain('has 2 keys');
  // This one has no `key`, and a call that reads all of its keys.
  const sum = {
    name: 'sum',
    initial: {},
    apply: (all: object, { kind, key, value }: { kind: string; key: string; value: number }) =>
      kind === 'set'
        ? [{ ...all, [key]: value }, 'ok']
        : [all, Object.values(all).reduce((one, other) => one + other, 0)],
  };
  const sums = (total: number) =>
    lines(['set', 'x', 1, 1], ['set', 'y', 2, 2], ['sum', undefined, null, total]);
  expect(checked({ object: sum }, ...sums(3))).toMatch(/^holds/);
  expect(checked({ object: sum }, ...sums(1))).toMatch(/^violated/);
});

test('pairs of key and value are read as Jepsen writes them, if every call has one', () => {
  const object = casRegister<unknown>(null);
  const keyed = (last: number) => [
    '0 :invoke :write [0 3]',
    '0 :ok :write [0 3]',
    '0 :invoke :write [1 5]',
    '0 :ok :write [1 5]',
    ':nemesis :info :start nil',
    '0 :invoke :cas [0 [3 4]]',
    '0 :ok :cas [0 [3 4]]',
    '0 :invoke :read [0 nil]',
    `0 :ok :read [0 ${last}]`,
  ];
  expect(checked({ object }, ...keyed(4))).toContain('has 2 keys');
  expect(checked({ object }, ...keyed(5))).toContain('read 0: 5');
  const pairs = (last: string) => [
    '0 :invoke :write [0 3]',
    '0 :ok :write [0 3]',
    '0 :invoke :read nil',
    `0 :ok :read ${last}`,
  ];
  expect(checked({ object }, ...pairs('[0 3]'))).toMatch(/^holds/);
  expect(checked({ object }, ...pairs('3'))).toMatch(/^violated/);
  expect(checked({ object }, '0 :invoke :cas [0 3]', '0 :ok :cas [0 3]')).toMatch(/^violated/);
});

test('several entries may share a line', () => {
  expect(checked(REGISTER, `[${STALE.join()}]`)).toContain(
    '3–4  a  write x 2\n  5–6  a  read x: 1',
  );
});

test('text before a line does not hide it', () => {
  const [begun = '', ...others] = STALE;
  const prefixed = [begun, ...others.map((line) => `[c2] ${line}`)];
  expect(checked(REGISTER, ...prefixed)).toMatch(/^violated/);
});

test('a file without client lines is inconclusive', () => {
  expect(checked(REGISTER, '{:process :nemesis, :type :info, :f :start}')).toMatch(
    /^inconclusive: no operation/,
  );
});

test('a module reads custom entries from one JSON array, and may skip them with null', () => {
  const entries = [...STALE.map((text) => ({ call: JSON.parse(text) })), { call: null }];
  const module = { ...REGISTER, line: ({ call }: { call: unknown }) => call };
  expect(checked(module, JSON.stringify(entries.slice(2)))).toMatch(/^violated/);
  expect(checked(module, ...JSON.stringify(entries.toSpliced(2, 2), null, 2).split('\n'))).toBe(
    'holds: linearizable, with 2 completed operations.',
  );
});

test('a key that is null is absent', () => {
  const keyed = lines(['write', null, ['x', 1], ['x', 1]], ['read', null, ['x', null], ['x', 1]]);
  expect(checked(REGISTER, ...keyed)).toMatch(/^holds/);
});

test.each([
  ['JSON', REGISTER],
  ['a custom format', { ...REGISTER, line: (line: unknown) => line }],
])('a damaged last line is ignored with a note, in %s', (_, module) => {
  const all = [...lines(['write', 'x', 1, 1]), DAMAGED_LINE];
  expect(checkHistoryFile('one.log', all, module as HistoryModule).text).toBe(
    'linearizable, with 1 completed operation.\n  Line 3 is not terminated. If the file was truncated there, the verdict may be wrong.',
  );
});
