import { expect, test } from 'vitest';
import { keyValueMap, register } from '../../../../checker/index.ts';
import { UsageError } from '../../../../checker/language/errors.ts';
import { checkHistoryFile } from '../../../../checker/systems/histories/check-file.ts';
import type { HistoryLine } from '../../../../checker/systems/histories/parse-entries.ts';
import { validateHistoryModule } from '../../../../checker/systems/histories/read-history.ts';
import { checkTransactionFile } from '../../../../checker/systems/transactions/read-transactions.ts';

type Entry = readonly [type: string, f: string, key: unknown, value?: unknown];

const linesOf = (entries: readonly Entry[]) => [
  ...entries.map(([type, f, key, value]) => JSON.stringify({ process: 1, type, f, key, value })),
  '',
];

const checked = (module: object, ...entries: readonly Entry[]) =>
  checkHistoryFile('one.log', linesOf(entries), validateHistoryModule('store.ts', module));

const REGISTER = { object: register('none') };
const MAP = { object: keyValueMap() };

const call = (f: string, key: unknown, value?: unknown): readonly Entry[] => [
  ['invoke', f, key, value],
  ['ok', f, key, value],
];

test.each<[string, object, readonly Entry[], string]>([
  [
    'an ok with another key',
    REGISTER,
    [
      ['invoke', 'write', 'FRUIT', 'x'],
      ['ok', 'write', 'fruit'],
    ],
    '2 cannot be read: it has the key "fruit", but its invocation in line 1 has the key "FRUIT".',
  ],
  [
    'a fail with a key of another type',
    MAP,
    [
      ['invoke', 'put', 7, 'x'],
      ['fail', 'put', '7'],
    ],
    '2 cannot be read: it has the key "7", but its invocation in line 1 has the key 7.',
  ],
  [
    'a key that only the ok has',
    REGISTER,
    [
      ['invoke', 'write', undefined, 'x'],
      ['ok', 'write', 'a'],
    ],
    '2 cannot be read: it has the key "a", but its invocation in line 1 has none.',
  ],
  [
    "another key in Jepsen's pair",
    REGISTER,
    [
      ['invoke', 'read', undefined, [0, null]],
      ['ok', 'read', undefined, [1, 'none']],
    ],
    '2 cannot be read: it has the key 1,',
  ],
  [
    'a number and a string as keys of registers',
    REGISTER,
    [...call('write', 7, 'x'), ...call('read', '7', 'none')],
    '3 cannot be read: it has the key "7", but line 1 has 7.',
  ],
  [
    'a number and a string inside the keys of a map',
    MAP,
    [...call('put', ['a', '7'], 'x'), ...call('get', ['a', 7], null)],
    '3 cannot be read: it has the key ["a",7], but line 1 has ["a","7"].',
  ],
  [
    'writes with a key and no value',
    REGISTER,
    [...call('write', 'a'), ...call('write', 'b')],
    '1 cannot be read: write needs a value.',
  ],
])('%s is rejected with its line', (_, module, entries, message) => {
  expect(() => checked(module, ...entries)).toThrow(UsageError);
  expect(() => checked(module, ...entries)).toThrow(`one.log:${message}`);
});

test('a completion may omit its key, and different keys may have different types', () => {
  const write: readonly Entry[] = [
    ['invoke', 'write', 7, 'x'],
    ['ok', 'write', null],
  ];
  const read: readonly Entry[] = [
    ['invoke', 'read', '8'],
    ['ok', 'read', undefined, 'none'],
  ];
  expect(checked(REGISTER, ...write, ...read).outcome).toBe('holds');
});

test('the module may give all keys one type', () => {
  const module = {
    ...MAP,
    call: ({ f, key, value }: HistoryLine) => ({ kind: f, key: String(key), value }),
  };
  expect(checked(module, ...call('put', 7, 'x'), ...call('get', '7', null)).outcome).toBe(
    'violated',
  );
});

test('a transaction must complete with the keys of its invocation', () => {
  const lines = linesOf([
    ['invoke', 'txn', undefined, [['r', 'x', null]]],
    ['ok', 'txn', undefined, [['r', 'y', []]]],
  ]);
  expect(() => checkTransactionFile('one.log', lines, 'serializable')).toThrow(
    'one.log:2 cannot be read: it has the key "y", but its invocation in line 1 has the key "x".',
  );
});
