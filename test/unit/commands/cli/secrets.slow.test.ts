// Sends a secret through every command and output format. A new command needs a line here, and a new format is tried by itself.
import { Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  FORMATS,
  OUTPUT_FORMATS,
  TRACE_FORMATS,
} from '../../../../checker/commands/cli/option-values.ts';
import type { COMMANDS } from '../../../../checker/commands/cli/options.ts';
import {
  invariant,
  logOf,
  register,
  rulebook,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { noteVariable } from '../../../../checker/language/values/secrets.ts';
import type { Respond } from '../../../../checker/output/explorer/server.ts';
import { run } from './fake-io.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'login'; key: string },
  'client' | 'server'
>();

/** The secret is a whole value, a member of a set, the password of a URL, and the end of values that are abbreviated at every place. */
function modulesWith(key: string, password: string) {
  const url = `postgres://app:${password}@db.invalid/app`;
  const padded = Array.from({ length: 50 }, (_, index) => `${'.'.repeat(6 * index)}${key}`);
  const rules = rulebook({ isIdle: (now: string) => now === 'idle' });
  const client = role({
    initial: () => ({
      url,
      notes: [`${'.'.repeat(55)}${key}${'.'.repeat(1000)}`],
      now: 'idle',
      count: 0,
    }),
    actions: {
      login: (me) =>
        rules.isIdle(me.now) &&
        step(
          { ...me, now: key, notes: padded, count: me.count + 1 },
          send('server', { kind: 'login', key }),
        ),
    },
  });
  const server = role({
    initial: () => ({ keys: Set(['Guest', 'guest']) }),
    on: { login: (me, message) => step({ keys: me.keys.add(message.key) }) },
  });
  const login = protocol({
    name: 'login',
    rules,
    roles: () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } }),
  });
  const loginSpec = spec(login, {
    about: `a login with ${key}`,
    properties: [
      invariant('only guests', (view) => view.server.every(({ keys }) => keys.size < 3)),
    ],
  });
  const guardedSpec = spec(login, {
    name: 'guarded',
    about: 'a single login',
    properties: [invariant('one login', (view) => view.client.every(({ count }) => count < 2))],
  });
  const mapping = logOf(login, loginSpec, {
    state: { client: ({ now }) => ({ now }) },
    message: (message) => message,
  });
  const lines = (...entries: readonly object[]) =>
    `${entries.map((entry) => JSON.stringify(entry)).join('\n')}\n`;
  const sends = { kind: 'login', key };
  const append = (process: string, value: readonly unknown[]) =>
    ['invoke', 'ok'].map((type) => ({ process, type, f: 'txn', value: [value] }));
  const inputs = {
    'login.ts': '',
    'register.ts': '',
    'lists.ts': '',
    'wrong.log': lines(
      { process: 'client', act: 'login', after: { now: key }, sends },
      { process: 'client', act: 'login', after: { now: url }, padding: padded.at(38) },
    ),
    'broken.log': `{"key": ${key}}\n{}\n`,
    'register.log': lines(
      { process: key, type: 'invoke', f: 'write', value: url },
      { process: key, type: 'ok', f: 'write' },
      { process: 'bob', type: 'invoke', f: 'read' },
      { process: 'bob', type: 'ok', f: 'read', value: padded.at(8) },
    ),
    'lists.log': lines(...append('ann', ['append', key, 1]), ...append('bob', ['r', key, [2]])),
  };
  const modules = {
    'login.ts': { loginSpec, guardedSpec, mapping },
    'register.ts': { object: register(key) },
    'lists.ts': { isolation: 'serializable' },
  };
  return { inputs, modules };
}

const TRACE = 'counterexamples/login/only-guests.json';

const outputs = (formats: readonly string[]) =>
  formats.map((format) => `--output ${format}=out.${format}`).join(' ');

/** The arguments of each command, with the exit code that shows that it has done its work. */
const LINES: Readonly<Record<keyof typeof COMMANDS, readonly (readonly [string, number])[]>> = {
  check: [
    ...FORMATS.flatMap((format) => [
      [`--format ${format}`, 0] as const,
      [`login --details --format ${format}`, 1] as const,
      [`login --all --format ${format}`, 1] as const,
    ]),
    [`login --report out.html ${outputs(OUTPUT_FORMATS)}`, 1],
    ['login --sweep loss=0..1', 1],
    ['guarded --mutate', 1],
  ],
  replay: [[`${TRACE} ${outputs(TRACE_FORMATS)}`, 0]],
  explore: [[TRACE, 0]],
  log: [
    ...FORMATS.map((format) => [`login.ts wrong.log --format ${format}`, 1] as const),
    ['login.ts wrong.log --report out.html', 1],
    ['login.ts broken.log', 2],
    ['login.ts --write 2', 0],
  ],
  runs: [['login --out runs', 0]],
  history: [
    ['register.ts register.log', 1],
    ['lists.ts lists.log', 1],
  ],
};

/** The exit code of a command, and all that it prints, saves or serves, without times and sizes. */
async function resultsOf(line: string, key: string, password: string) {
  noteVariable('LOGIN_KEY', key);
  const { inputs, modules } = modulesWith(key, password);
  const [, subject = ''] = line.split(' ');
  const file = subject.endsWith('.ts') ? subject : 'login.ts';
  const source = { [file]: async () => Reflect.get(modules, file) };
  const files = new Map(Object.entries(inputs));
  if (subject === TRACE) await run(['check', 'login'], source, { files });
  const { code, out, err } = await new Promise<{ code: number; out: string; err: string }>(
    (resolve) => {
      const onServe = async (respond: Respond) =>
        resolve({ code: 0, out: (await respond('/', '')) ?? '', err: '' });
      void run(line.split(' '), source, { files, onServe }).then(resolve);
    },
  );
  const saved = [...files].filter(([path]) => !(path in inputs)).flat();
  const text = [out, err, ...saved].join('\n');
  return { code, text: text.replaceAll(MEASUREMENT, '') };
}

const MEASUREMENT =
  /(?<=(seconds|bytesPerState|megabytes)\\?": ?|time=")[\d.e-]+|[\d.,]+ (m?s|[kM]B|bytes|\w+\/s)\b/g;

test.each(
  Object.entries(LINES).flatMap(([command, lines]) =>
    lines.map(([args, code]) => [`${command} ${args}`, code] as const),
  ),
)('nothing depends on a secret in: %s', async (line, code) => {
  const first = await resultsOf(line, 'q3Zk8+Vt1mXw/Jr7Lc2Ya9H=', 'hunter2pass');
  const second = await resultsOf(line, 'Ax7pWm2KdQ9vBn4hZs6yTc8g', 'swordfish99');
  expect(first.code, first.text).toBe(code);
  expect(second).toEqual(first);
});
