import { expect, test } from 'vitest';
import { casRegister, keyValueMap } from '../../../../checker/index.ts';
import { run } from './fake-io.ts';

const lines = (...all: readonly object[]) => all.map((one) => `${JSON.stringify(one)}\n`).join('');
const wrote = lines(
  { process: 1, type: 'invoke', f: 'write', value: 3 },
  { process: 1, type: 'ok', f: 'write' },
  { process: 2, type: 'invoke', f: 'read' },
);
const read = (value: unknown) => lines({ process: 2, type: 'ok', f: 'read', value });

const checked = (text: string, object: unknown = casRegister(null), options = '') =>
  run(
    `history etcd.ts logs/one.log${options}`.split(' '),
    { 'etcd.ts': () => ({ object }) },
    {
      files: new Map([
        ['etcd.ts', ''],
        ['logs/one.log', text],
      ]),
    },
  );

test('a linearizable history: 0; another: 1, with a diagram', async () => {
  expect(await checked(wrote + read(3))).toMatchObject({
    code: 0,
    out: '  HOLDS  logs/one.log: linearizable, with 2 completed operations.\n',
  });
  const { code, out, files } = await checked(wrote + read(null));
  expect(code).toBe(1);
  expect(out).toMatchInlineSnapshot(`
    "  VIOLATED  logs/one.log: not linearizable, because no ordering of the 2 operations produces these 2 responses:
      1–2  1  write 3
      3–4  2  read: none
      written  counterexamples/histories/logs/one.svg

    "
  `);
  expect(files.get('counterexamples/histories/logs/one.svg')).toContain('<svg');
});

test.each([
  ['JSON', (value: string) => `{"process":1,"type":"ok","f":"read","value":[${value}, 1.0]}`],
  ['EDN', (value: string) => `{:process 1 :type :ok :f :read :value [${value} 1.0]}`],
])('numbers of 64 bits are distinguished, in %s', async (_, answered) => {
  const begun = '{"process":1,"type":"invoke","f":"read"}';
  const history = (...answers: readonly string[]) =>
    answers.map((one) => `${begun}\n${answered(one)}\n`).join('');
  const [one, other] = ['9007199254740992', '9007199254740993'];
  const object = casRegister([other, 1]);
  expect(await checked(history(other, other), object)).toMatchObject({ code: 0 });
  expect(await checked(history(other, one), object)).toMatchObject({ code: 1 });
});

test.each([
  [
    'the log of Jepsen',
    'INFO  jepsen.util - 1\t:invoke\t:write\t3\nINFO - 1 :ok :write 3\nINFO set up\nINFO - :nemesis :info :start nil\nINFO - 2 :invoke :cas [3 4]\nINFO - 2 :ok :cas [3 4]\n',
    2,
  ],
  [
    'EDN',
    '{:process 1, :type :invoke, :f :read, :value nil, :time 1}\n#jepsen.history.Op{:process 1 :type :ok :f :read :value nil}\n',
    1,
  ],
  ['lines of Windows without an end', `${wrote}${read(3)}{"process": 2, "type": "inv`, 2],
  ['a call that failed', `${wrote}${lines({ process: 2, type: 'fail', f: 'read' })}`, 1],
])('%s can be read', async (_, text, answers) => {
  const { code, out } = await checked(text);
  expect({ code, out }).toMatchObject({ code: 0 });
  expect(out).toContain(` ${answers} completed operation`);
});

test('the report says what else a file has, and whether the verdict may rest on a truncated line', async () => {
  const nemesis = ':nemesis :info :start {:n1 #{:n2}}\n:nemesis :info :start nil\n';
  const report = async (text: string) =>
    (await checked(`${nemesis}1 :invoke :read nil\n${text}`)).out;
  expect(await report('1 :ok :read 12')).toBe(
    [
      '  VIOLATED  logs/one.log: not linearizable, because no ordering of the 1 operation produces this response:',
      '  3–4  1  read: 12',
      '  Ignored 2 lines from processes that are not clients: nemesis.',
      '  Line 4 is not terminated. If the file was truncated there, the verdict may be wrong.',
      '  written  counterexamples/histories/logs/one.svg\n\n',
    ].join('\n'),
  );
  expect(await report('1 :ok :read 12\n')).not.toContain('is not terminated');
  expect(await report('1 :ok :read 12\n2 :invoke :read nil\n2 :ok :read 3')).not.toContain(
    'is not terminated',
  );
  expect(await report('1 :ok :re')).toContain('INCONCLUSIVE  logs/one.log: no operation completed');
  expect(await report('1 :ok :re')).toContain('Line 4 is not terminated');
});

test.each([
  ['failed', '1 :invoke :write 3\n1 :fail :write 3\n'],
  [
    'failed or timed out',
    '1 :invoke :write 1\n1 :fail :write 1\n2 :invoke :read nil\n2 :info :read nil\n',
  ],
])('a history in which every call %s is no pass', async (_, text) => {
  expect(await checked(text)).toMatchObject({
    code: 3,
    out: '  INCONCLUSIVE  logs/one.log: no operation completed.\n',
  });
});

test.each([
  ['{"process": 1, "type": "invoke"}\n', 'logs/one.log:1 cannot be read: it needs a process'],
  ['\n{"process": 1,\n\n', 'logs/one.log:2 cannot be read: it is incomplete'],
  ['1 :ok :read 3\n', 'process 1 has no pending operation'],
  ['1 :invoke :write 3\n1 :ok :read 3\n', 'it completes read, but the process invoked write'],
  [
    '1 :invoke :read nil\n1 :invoke :read nil\n',
    'process 1 has not completed its operation from line 1',
  ],
  ['{"process":1,"type":"invoke","f":"write"}\n', 'write needs a value'],
  ['nothing\n', 'logs/one.log contains no operations. Expected lines such as'],
])('a file that cannot be read, %j: 2', async (text, said) => {
  const { code, out, err } = await checked(text);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(said);
});

test('a call that the object does not have, or a module without an object: 2', async () => {
  expect((await checked(wrote, keyValueMap())).err).toContain('it has no operation named write');
  expect((await checked(wrote, null)).err).toContain(
    'etcd.ts must export a sequential specification named object',
  );
  expect((await checked(wrote, 3)).code).toBe(2);
});

test('a module reads lines of its own form', async () => {
  const line = (one: unknown) => {
    const [, process, type, f, value] = /^(\w+) (began|ended) (\w+) ?(\d*)/.exec(String(one)) ?? [];
    if (process === undefined || f === undefined) return undefined;
    return {
      ...{ process, type: type === 'began' ? 'invoke' : 'ok', f },
      ...(value && { value: Number(value) }),
    };
  };
  const checkedBy = (text: string, read: unknown = line) =>
    run(
      'history etcd.ts one.log'.split(' '),
      { 'etcd.ts': () => ({ object: casRegister(null), line: read }) },
      { files: new Map(Object.entries({ 'etcd.ts': '', 'one.log': text })) },
    );
  const log = 'ann began write 3\nsaved\nann ended write\nbob began read\nbob ended read ';
  expect(await checkedBy(`${log}3\n`)).toMatchObject({ code: 0 });
  expect(await checkedBy(`${log}4\n`)).toMatchObject({ code: 1 });
  const { code, err } = await checkedBy(log, () => ({ process: 'ann' }));
  expect(code).toBe(2);
  expect(err).toContain('one.log:1 cannot be read: it needs a process, a type');
});
