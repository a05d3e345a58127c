import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseEntries } from '../../../../checker/systems/histories/parse-entries.ts';

const read = (text: string) => parseEntries('one.log', text.split('\n'));
const entries = (text: string) => read(text).entries;

const WRITE = { process: 1, type: 'invoke', f: 'write', value: 3, isClient: true };
const READ = { process: 1, type: 'ok', f: 'read', value: [4, 'a', null], isClient: true };

test.each([
  [
    'maps in EDN, with comments and tags',
    [
      '; A title',
      '#jepsen.history.Op{:process 1, :type :invoke, :f :write, :value 3}',
      '#_{:process 2 :type :ok} {:process 1 :type :ok :f :read :value #x/y (4 \\a nil)}; end',
      '',
    ],
    [2, 3],
  ],
  [
    'a vector in EDN, over many lines',
    [
      '[{:process 1,',
      '  :type :invoke, :f :write, :value 3,',
      '  :exception {:via [{:type java.net.Err, :at [a.B$C "x.java" 7]}], :data #{{"}" \\}}}}}',
      ' {:f :read, :type :ok, :value [4 :a nil],',
      '  :process 1}]',
      '',
    ],
    [1, 4],
  ],
  [
    'lines in JSON, after any text',
    [
      '{"process": 1, "type": "invoke", "f": "write", "value": 3}',
      '[c2] 12:00:01 {"process":1,"type":"ok","f":"read","value":[4,"a",null]}',
      '',
    ],
    [1, 2],
  ],
  [
    'lines in JSON, after coloured text',
    [
      '\x1b[32mINFO\x1b[0m {"process":1,"type":"invoke","f":"write","value":3}',
      '\x1b[1;36mapp-1 |\x1b[0m {"process":1,"type":"ok","f":"read","value":[4,"a",null]}\x1b[0m',
      '',
    ],
    [1, 2],
  ],
  [
    'lines in the quotes of a spreadsheet, which may split them at commas',
    [
      'Calls',
      '"{""process"": 1, ""type"": ""invoke"", ""f"": ""write"", ""value"": 3}"',
      '"{""process"": 1"," ""type"": ""ok"""," ""f"": ""read"""," ""value"": [4"," ""a"""," null]}"',
      '',
    ],
    [2, 3],
  ],
  [
    'an array in JSON',
    [
      '[',
      '  { "process": 1, "type": "invoke", "f": "write", "value": 3 },',
      '  {',
      '    "process": 1, "type": "ok", "f": "read",',
      '    "value": [4, "a", null] } ]',
    ],
    [2, 3],
  ],
  [
    'the log of Jepsen',
    [
      'INFO [2026-01-01 10:00:00,123] main - jepsen.core: Running test: {:type "etcd"',
      '2026-01-01 10:00:00,124{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:write\t3',
      "WARN [jepsen worker 1] it can't connect (",
      'INFO [jepsen worker 1] jepsen.util - 1\t:ok\t:read\t[4 "a" nil]\t"no :fail :read',
      ' {:valid? false, :op {:process 3, :type :ok, :f :read, :value 1}',
      '',
    ],
    [2, 4],
  ],
])('%s', (_, lines, numbers) => {
  expect(read(lines.join('\n'))).toEqual({
    entries: [WRITE, READ].map((one, at) => ({ ...one, line: numbers[at] })),
  });
});

test('values are data: keywords and characters are strings, sets are sorted, 64-bit ids are exact', () => {
  const value = (edn: string) =>
    entries(`{:process 1 :type :ok :f :read :value ${edn}}\n`)[0]?.value;
  expect(value('[9007199254740993 -9007199254740993N 12N 1.5M +3 -1e3 2/3 0x1f]')).toEqual([
    '9007199254740993',
    '-9007199254740993',
    12,
    1.5,
    3,
    -1000,
    '2/3',
    31,
  ]);
  expect(value('[:a/b c.d \\newline \\x \\u0041 "a\n\\"\\u0041" true nil]')).toEqual([
    'a/b',
    'c.d',
    '\n',
    'x',
    'A',
    'a\n"A',
    true,
    null,
  ]);
  expect(value('{:a #{10 9 11}, "c d" #inst "2026-01-01", [1 2] {}}')).toEqual({
    a: [9, 10, 11],
    'c d': '2026-01-01',
    '[1,2]': {},
  });
  const [line] = entries('{"process":1,"type":"ok","f":"read","value":9007199254740993}\n');
  expect(line?.value).toBe('9007199254740993');
});

test('a process that is not a client is marked, whatever it does', () => {
  const text = '{:process :nemesis, :type :info, :f nil, :value #{["n1" {"n1" :ERR}]}}\n';
  expect(entries(text)).toMatchObject([{ process: 'nemesis', isClient: false }]);
  expect(entries('a :nemesis :info :start {:n1 #{:n2}}\n')).toMatchObject([
    { process: 'nemesis', isClient: false, value: { n1: ['n2'] } },
  ]);
  expect(entries('{"process": "nemesis", "type": "info", "f": "start"}\n')).toMatchObject([
    { isClient: false },
  ]);
});

const BEGUN = '1 :invoke :read nil\n';

test.each([
  ['1 :ok :read 1', 2, 2],
  ['1 :ok :read [1 2]', 2, undefined],
  ['1 :ok :read [1 2', 1, 2],
  ['1 :ok :re', 1, 2],
  ['INFO done', 1, undefined],
  ['{:process 1, :type :ok, :f :read, :value 1}', 2, undefined],
  ['{:process 1, :type :ok, :f :read, :val', 1, 2],
  ['{"process": 1, "type": "ok", "f": "re', 1, 2],
])('the last line may be truncated: %s', (last, count, truncatedLine) => {
  const begun = last.startsWith('{') ? '{:process 1, :type :invoke, :f :read}\n' : BEGUN;
  expect(read(begun + last)).toMatchObject({
    entries: { length: count },
    ...(truncatedLine && { truncatedLine }),
  });
  expect('truncatedLine' in read(begun + last)).toBe(truncatedLine !== undefined);
});

test.each([
  ['{:process 1 :type :ok :f :read :value "a}\n{:process 1 :type :ok :f :read}\n', 1, 'incomplete'],
  ['{"process": 1,\n{"process": 1, "type": "ok", "f": "read"}\n', 1, 'incomplete'],
  ['\n{"process": 1, "type": "okay", "f": "read"}\n', 2, 'it needs a process, a type'],
  ['{:process 1 :type :ok}\n', 1, 'it needs a process, a type'],
  ['{:process 1 :type :ok :f :read :value :2}\n', 1, 'a map needs a value for each key'],
  ['{:process 1 :type :ok :f :read :value [:2]}\n', 1, 'a keyword cannot begin with a digit'],
  ['{"process": 1, "type": "ok", "f": read}\n', 1, 'Unexpected token'],
  ['{:process 1 :type :ok :f :read}\n1 :ok :read nil\n', 2, 'it has a type, but is not an EDN map'],
  [
    '{"process": 1, "type": "ok", "f": "read"}\n5" {"process": 1, "type": "ok", "f": "read"}\n',
    2,
    'it has a type, but is not an EDN map',
  ],
  ['1 :ok :read nil\n{"process": 1, "type": "ok"}\n', 2, 'it needs a process, a type'],
])('a line that has a type and cannot be read is rejected: %j', (text, line, reason) => {
  expect(() => read(text)).toThrow(`one.log:${line} cannot be read: `);
  expect(() => read(text)).toThrow(reason);
});

test.each(['1 :ok :read VALUE', '{"process": 1, "type": "ok", "f": "read", "value": VALUE}'])(
  'a value that is nested too deeply is rejected: %s',
  (line) => {
    const text = `${line.replace('VALUE', '['.repeat(1e5) + ']'.repeat(1e5))}\n`;
    expect(() => read(text)).toThrow(
      'one.log:1 cannot be read: it is nested more than 400 levels deep.',
    );
  },
);

test('a colour code in a string is data', () => {
  const [entry] = entries('{:process 1 :type :ok :f :read :value "\x1b[32ma"}\n');
  expect(entry?.value).toBe('\x1b[32ma');
});

test('one line may have more entries than a function can have arguments', () => {
  const entry = '{"process":1,"type":"ok","f":"r"}';
  expect(entries(`[${Array(150_000).fill(entry)}]\n`).length).toBe(150_000);
});

/** Characters with a meaning in EDN or JSON, and any others. */
const CHARACTER = fc.oneof(
  fc.constantFrom('\\', '"', '{', '}', '#', ';', '\n', 'u'),
  fc.string({ unit: 'binary', minLength: 1, maxLength: 1 }),
);

test('strings with any characters are the same in EDN and in JSON', () => {
  fc.assert(
    fc.property(fc.array(fc.string({ unit: CHARACTER })), (values) => {
      const quoted = values.map((one) => JSON.stringify(one));
      const edn = quoted.map((value) => `{:process 1 :type :ok :f :read :value ${value}}`);
      const json = quoted.map((value) => `{"process":1,"type":"ok","f":"read","value":${value}}`);
      for (const text of [
        edn.join('\n'),
        json.join('\n'),
        `[${json.join(',')}]`,
        `x ${json.join('\nx ')}`,
      ])
        expect(entries(`${text}\n`).map(({ value }) => value)).toEqual(values);
    }),
  );
});
