import { inspect } from 'node:util';
import { Set } from 'immutable';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { formatCell } from '../../../checker/async/servers/postgres/describe.ts';
import { parseEndpoint } from '../../../checker/async/servers/url.ts';
import { truncateLine } from '../../../checker/async/tasks/step-text.ts';
import { formatValue } from '../../../checker/async/tasks/values/format-value.ts';
import { snapshotOf } from '../../../checker/async/tasks/values/snapshot.ts';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, invariant, spec, vocabulary } from '../../../checker/index.ts';
import { range } from '../../../checker/language/collections.ts';
import { formatJson } from '../../../checker/language/values/json.ts';
import {
  noteVariable,
  redact,
  redactProse,
  redactSource,
} from '../../../checker/language/values/secrets.ts';
import { clip } from '../../../checker/output/text/layout.ts';

const URL = 'postgres://app:hush%2Fhush@db.test/app_test';

test.each([
  [`cannot use ${URL}.`, 'cannot use postgres://app:…@db.test/app_test.'],
  ['redis://:hush@db.test', 'redis://:…@db.test'],
  ['redis://app:12345@db.test', 'redis://app:…@db.test'],
  ["'postgres://app:hus…'", "'postgres://app:…'"],
  ["Error('host=db password=hush')", "Error('host=db password=…')"],
  ["host=db password='hush hush'", 'host=db password=…'],
  ['http://shop.test:3000/users/ann@shop.test', 'http://shop.test:3000/users/ann@shop.test'],
  ['["redis://:hush@db","ann@shop.test"]', '["redis://:…@db","ann@shop.test"]'],
  ['["http://shop.test:80","ann@shop.test"]', '["http://shop.test:80","ann@shop.test"]'],
  ['UPDATE users SET password=$1', 'UPDATE users SET password=$1'],
])('%s is shown as %s', (text, shown) => expect(redactProse(text)).toBe(shown));

test("a server's password is hidden by itself too, unless it is an everyday word", () => {
  for (const password of ['k9%2B(x', 'test', 'postgres'])
    parseEndpoint('db', { kind: 'postgres', url: `postgres://app:${password}@db.test/app_test` });
  expect(redactProse('{"password":"k9+(x"} test postgres')).toBe('{"password":"…"} test postgres');
});

/** Everything that a check returns or throws, from which all reports are made. */
async function resultOf(run: () => unknown, end = (_: { error?: string }): unknown => true) {
  const model = inEveryOrder({
    name: 'secret',
    world: () => ({ store: { get: () => 1 } }),
    tasks: { ann: async ({ store }) => store.get().then(run), bob: ({ store }) => store.get() },
  });
  const secret = spec(model, { about: 'x', properties: [atEnd('end', ({ ann }) => end(ann))] });
  const result = await check(secret).catch((error) => error);
  return inspect(result, { depth: null, maxStringLength: null });
}

const throwing = (error: unknown) => () => Promise.reject(error);

test.each<[string, () => Promise<string>]>([
  ['an error that escapes', () => resultOf(throwing(new Error(URL)))],
  ['a thrown string', () => resultOf(throwing(URL))],
  ['a failed assertion', () => resultOf(() => expect(URL).toBe(''))],
  ['an unhandled rejection', () => resultOf(() => void Promise.reject(new Error(URL)))],
  ['an error of atEnd', () => resultOf(() => {}, throwing(new Error(URL)))],
  [
    'an abbreviated error, which a property still sees in full',
    () => resultOf(throwing(new Error('.'.repeat(72) + URL)), ({ error }) => !error?.endsWith(URL)),
  ],
])('no report shows the password in %s', async (_, result) => {
  const text = await result();
  expect(text).toContain('postgres://app:…');
  expect(text).not.toContain('hush');
});

test('no rejection shows a password, nor does its cause', async () => {
  const crash = () => void Promise.reject(new Error(URL));
  const model = inEveryOrder({
    name: 'secret',
    world: () => ({ store: { crash } }),
    tasks: { ann: ({ store }) => store.crash() },
  });
  const properties = [atEnd('end', () => true)];
  const text = inspect(await check(spec(model, { about: 'x', properties })).catch((one) => one));
  expect(text).toContain('postgres://app:…');
  expect(text).not.toContain('hush');
});

test('keys that differ only in their passwords stay apart', () => {
  expect(redact({ 'redis://:a@db': 1, 'redis://:b@db': 2 })).toEqual({
    'redis://:…@db': 1,
    'redis://:…@db…': 2,
  });
});

test('source code loses the passwords in its literals, and keeps its meaning', () => {
  const rest = `; b = \`redis://:\${word}@db\`; c = "redis://:"+word+"@db"`;
  expect(redactSource(`a = 'redis://app:hu$h@db'${rest}`)).toBe(`a = 'redis://app:…@db'${rest}`);
});

const LONG = '.'.repeat(1 << 16);

test.each<[string, number, (text: string) => string]>([
  ['an argument', 200, formatValue],
  [
    'a long argument',
    500,
    (text) => JSON.stringify(Object.values(Object(snapshotOf([text + LONG], '')))[0]),
  ],
  ['a Buffer', 100, (text) => formatValue(snapshotOf(Buffer.from(text), ''))],
  ['a step', 70, (text) => truncateLine(text, 70)],
  ['a cell of a table', 70, (text) => clip(text, 70)],
  ['a long string', 60, (text) => formatJson(text + '.'.repeat(1000))],
  ['a value in PostgreSQL', 20, (text) => formatCell(Buffer.from(text))],
])('the abbreviation of %s leaves nothing of a secret', (_, length, abbreviate) => {
  const [first, second] = ['Q3ZK8-made-up-4711', 'w7pxm+invented/081'].map((key) => {
    noteVariable('CUT_KEY', key);
    return range(length - 20, length).map((at) => redactProse(abbreviate('.'.repeat(at) + key)));
  });
  expect(second).toEqual(first);
});

afterEach(() => void vi.unstubAllEnvs());

class Vault {
  uses: Record<string, number> = {};
  last = '';
  async use(request: { header: string }) {
    this.last = request.header;
    this.uses[request.header] = (this.uses[request.header] ?? 0) + 1;
    return request;
  }
}

/** The value is read before the check, and reaches arguments, results, keys, the state and an error. */
function vaultSpec(value: string | undefined, isLive = false) {
  vi.stubEnv('VAULT_KEY', value);
  const header = `Bearer ${process.env['VAULT_KEY']}`;
  const use = async ({ vault }: { vault: Pick<Vault, 'use'> }) => vault.use({ header });
  const tasks = { ann: use, bob: use };
  const once = ({ vault }: { vault: Pick<Vault, 'uses'> }) => (vault.uses[header] ?? 0) < 2;
  const name = 'vault-of-the-shop';
  return isLive
    ? spec(inEveryOrder({ name, world: () => ({ vault: new Vault() }), tasks }), {
        about: 'x',
        properties: [invariant('it is used once', once)],
      })
    : spec(inEveryOrder({ name, world: { vault: new Vault() }, tasks }), {
        about: 'x',
        properties: [invariant('it is used once', once)],
      });
}

const everything = (result: unknown) => inspect(result, { depth: null, maxStringLength: null });

describe.each([
  ['snapshotted fakes', false],
  ['live fakes', true],
])('with %s', (_, isLive) => {
  test.each([
    ['plain', 'k1-made-up-4711'],
    ['longer than a line', `k2-long-${'made-up.'.repeat(200)}`],
    ['of several lines', 'k3-key\n  made-up\n  made-up\n'],
    ['full of quotes and patterns', 'k4-"$&"\\(.*)made-up'],
    ['a URL with a password', 'redis://k5:pw@made-up.test'],
  ])('a value from the environment is shown by its name if it is %s', async (_, value) => {
    const result = await check(vaultSpec(value, isLive));
    expect(result.counterexample?.text).toContain('Bearer $VAULT_KEY');
    expect(everything(result)).not.toContain('made-up');
  });
});

test('a value from the environment is hidden in an assertion that abbreviates it', async () => {
  const key = `k6-made-up-${'x'.repeat(60)}`;
  vi.stubEnv('VAULT_KEY', key);
  const text = await resultOf(() => expect(key).toBe(''));
  expect(text).toContain('$VAULT_KEY…');
  expect(text).not.toContain('made-up');
});

test('a value from the environment is hidden in a rejection and its cause', async () => {
  vi.stubEnv('VAULT_KEY', 'k7-made-up-4711');
  const open = () => {
    throw Object.assign(new Error('k7-made-up-4711'), { request: { key: 'k7-made-up-4711' } });
  };
  const model = inEveryOrder({ name: 'x', world: open, tasks: { ann: async () => {} } });
  const error = await check(spec(model, { about: 'x', properties: [] })).catch(everything);
  expect(error).toContain('$VAULT_KEY');
  expect(error).not.toContain('made-up');
});

test.each([
  ['has eleven characters', 'k8-readable'],
  ['is part of the name of the spec', 'vault-of-the'],
])('a value from the environment is shown if it %s', async (_, value) => {
  const { counterexample } = await check(vaultSpec(value));
  expect(counterexample?.text).toContain(`Bearer ${value}`);
  expect(counterexample?.trace.spec).toBe('vault-of-the-shop');
});

test('a value from the environment is real in the states of the search', async () => {
  vi.stubEnv('VAULT_KEY', 'k9-made-up-4711');
  const model = inEveryOrder({
    name: 'real',
    world: { vault: new Vault() },
    tasks: {
      ann: ({ vault }) => vault.use({ header: 'k9-made-up-4711' }),
      bob: ({ vault }) => vault.use({ header: '$VAULT_KEY' }),
    },
  });
  const real = spec(model, {
    about: 'x',
    properties: [
      invariant('the keys differ', ({ vault }) => Object.values(vault.uses).every((n) => n < 2)),
    ],
  });
  expect((await check(real)).outcome).toBe('holds');
});

test('a value from the environment may differ where a trace is followed, and is named if it is unset', async () => {
  const from = (await check(vaultSpec('l1-made-up-4711'))).counterexample?.trace ?? '';
  for (const value of ['l2-made-up-"other"', 'short'])
    expect((await check(vaultSpec(value), { from })).verdict).toBe('VIOLATED');
  await expect(check(vaultSpec(undefined), { from })).rejects.toThrow(
    'the environment variable VAULT_KEY, which is not set',
  );
});

test("a value from the environment is hidden in a protocol's messages and sets, whose trace fits another value", async () => {
  const { role, protocol, step, send } = vocabulary<
    { kind: 'login'; key: string },
    'client' | 'server'
  >();
  const loginSpec = (key: string) => {
    vi.stubEnv('VAULT_KEY', key);
    const client = role({
      initial: () => ({ hasSent: false }),
      actions: {
        login: (me) =>
          !me.hasSent && step({ hasSent: true }, send('server', { kind: 'login', key })),
      },
    });
    const server = role({
      initial: () => ({ keys: Set(['guest']) }),
      on: { login: (me, message) => step({ keys: me.keys.add(message.key) }) },
    });
    const roles = () => ({
      client: { count: 1, role: client },
      server: { count: 1, role: server },
    });
    return spec(protocol({ name: 'login', roles }), {
      about: 'x',
      properties: [invariant('one key', (view) => view.server.every(({ keys }) => keys.size < 2))],
    });
  };
  const result = await check(loginSpec('a-made-up-4711'));
  expect(everything(result)).not.toContain('made-up');
  const from = result.counterexample?.trace ?? '';
  expect((await check(loginSpec('z-made-up-4711'), { from })).verdict).toBe('VIOLATED');
});
