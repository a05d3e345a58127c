import { expect, test } from 'vitest';
import type { SpecSource } from '../../../../checker/commands/cli/load-specs.ts';
import {
  behaviour,
  each,
  inEveryOrder,
  invariant,
  type Rising,
  rising,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configureScopes } from '../../../../checker/language/spec/configuration.ts';
import { findUntriedFaults } from '../../../../checker/output/report/summary/untried-faults.ts';
import { lamportMutexSpec } from '../../../../specs/lamport-mutex.ts';
import { run } from '../../commands/cli/fake-io.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'write' }, 'client' | 'store'>();
const client = role({ initial: () => step(0, send('store', { kind: 'write' })) });
const store = role({
  initial: () => ({ data: 0, index: 0 }),
  durable: ['data', 'index'],
  on: { write: () => step({ data: 1, index: 1 }) },
});
const model = protocol({
  name: 'store',
  roles: () => ({ client: { count: 1, role: client }, store: { count: 1, role: store } }),
});
const storeWith = (scopes: Spec['scopes']) =>
  spec(model, {
    about: 'writes data and its index',
    properties: [
      invariant(
        'the index fits',
        each('store', ({ data, index }) => data === index),
      ),
    ],
    scopes,
  });
const reboot = { crash: 1, restart: 1 };
const common = { ...reboot, loss: 1, duplication: 1, partition: 1, pause: 1 };

/** The faults that a pass lists, and the arguments and exit code of the command that it suggests. */
async function followAdvice(specs: SpecSource, ...args: readonly string[]) {
  const files = new Map([['store.ts', '']]);
  const { out, code } = await run(['check', ...args, '--details'], specs, { files });
  expect(code).toBe(0);
  const faults = /Not checked: (?!larger|progress)(.*?)\.(?! Skipped)/.exec(
    out.replaceAll(/\s+/g, ' ').replaceAll(/; (progress|larger sizes \(.*?\))/g, ''),
  )?.[1];
  const command = /To add a fault: npm run check (.+)/.exec(out)?.[1]?.replace(' -- ', ' ');
  return [
    faults,
    command,
    command && (await run(['check', ...command.split(' ')], specs, { files })).code,
  ];
}

test.each<[Spec['scopes'], string, string, number]>([
  [
    {},
    'crash, restart, loss, duplication, diskLoss, tornWrite',
    '--set crash=1 --set restart=1',
    0,
  ],
  [{ calm: {}, rough: common }, 'diskLoss, tornWrite', '--set diskLoss=1', 0],
  [
    { rough: { ...common, synchronous: true, diskLoss: 1 }, deep: { ...reboot, tornWrite: 1 } },
    'partitions=one-way. Skipped: tornWrite, 1 deep scope (--all)',
    '--set partitions=both',
    0,
  ],
  [{ any: { network: 'any', ...reboot } }, 'diskLoss, tornWrite', '--set diskLoss=1', 0],
  [{ any: { network: 'any', ...reboot, diskLoss: 1 } }, 'tornWrite', '--set tornWrite=1', 1],
  [
    { calm: {}, deep: { ...reboot, loss: 1 } },
    'duplication, diskLoss, tornWrite. Skipped: crash, restart, loss, 1 deep scope (--all)',
    '--set duplication=1',
    0,
  ],
  [{ final: { ...common, restart: 0 } }, 'restart, diskLoss, tornWrite', '--set restart=1', 0],
])('the scopes %j leave out %s', async (scopes, faults, options, code) => {
  expect(await followAdvice([storeWith(scopes)], 'store')).toEqual([
    faults,
    `store ${options}`,
    code,
  ]);
});

const alone = vocabulary<never, 'store'>();

/** Its recovery replays a logged deposit, and forgets to clear the log. */
const account = alone.role({
  initial: () => ({ isLogged: false, balance: 0 }),
  durable: 'everything',
  actions: { deposit: (me) => !me.isLogged && alone.step({ ...me, isLogged: true }) },
  recover: (me) => alone.step({ ...me, balance: me.balance + Number(me.isLogged) }),
});
const accountModel = alone.protocol({
  name: 'account',
  roles: () => ({ store: { count: 1, role: account } }),
});
const accountWith = (scopes: Spec['scopes']) =>
  spec(accountModel, {
    about: 'a deposit that recovery replays',
    properties: [
      invariant(
        'it counts once',
        each('store', ({ balance }) => balance < 2),
      ),
    ],
    scopes,
  });

test.each<Spec['scopes']>([{ reboot }, { any: { network: 'any', ...reboot } }])(
  'with recover and the scopes %j, a second crash comes first, and finds the bug',
  async (scopes) => {
    expect(await followAdvice([accountWith(scopes)], 'account')).toEqual([
      'crash=2, diskLoss, tornWrite',
      'account --set crash=2 --set restart=2',
      1,
    ]);
    const { out } = await run(['check', 'account'], [accountWith(scopes)]);
    expect(out).toContain('Not checked: a second crash, lost disks');
  },
);

test.each<Spec['scopes']>([{ calm: {} }, { reboot, twice: { crash: 2, restart: 2 } }])(
  'with the scopes %j, it is not named',
  (scopes) => {
    const subject = accountWith(scopes);
    const { faults } = findUntriedFaults(subject, {}, configureScopes(subject), [], []);
    expect(faults).toContain('diskLoss');
    expect(faults).not.toContain('crash=2');
  },
);

test('late messages are suggested only if a timer could notice them', async () => {
  const scopes = {
    timed: { synchronous: true },
    deep: { ...common, synchronous: true, jump: 1, drift: 1, tornWrite: 1, diskLoss: 1 },
  };
  const { role, protocol, step, send, start } = vocabulary<
    { kind: 'write' },
    'client' | 'store',
    'wait'
  >();
  const waiting = role<number>({
    initial: () => step(0, send('store', { kind: 'write' }), start('wait', 1)),
    timers: { wait: () => step(1) },
  });
  const store = role<number>({ initial: () => 0, on: { write: () => step(1) } });
  const roles = () => ({ client: { count: 1, role: waiting }, store: { count: 1, role: store } });
  const timed = spec(protocol({ name: 'store', roles }), {
    about: 'a write with a timeout',
    properties: [
      invariant(
        'one write',
        each('store', (writes) => writes <= 1),
      ),
    ],
    scopes,
  });
  expect(await followAdvice([timed], 'store')).toEqual([
    expect.stringMatching(/^late\. Skipped: crash, restart, loss/),
    'store --set late=1',
    0,
  ]);
  expect((await run(['check', 'store'], [storeWith(scopes)])).out).not.toContain('late messages');
});

test('the command keeps the scope and the settings of the check', async () => {
  const specs = [storeWith({ calm: {}, rough: common })];
  const [, command] = await followAdvice(specs, 'store', '--scope=calm', '--set=crash=2');
  expect(command).toBe('store --scope calm --set crash=2 --set restart=1');
});

test('a variant that only adds an untried fault is suggested, unless the check has other settings', async () => {
  const violates = 'the index fits';
  const subject = spec(model, {
    about: 'writes data and its index',
    properties: [
      invariant(
        violates,
        each('store', ({ data, index }) => data === index),
      ),
    ],
    faults: reboot,
    variants: {
      forgetful: { forgets: { store: ['index'] }, set: { loss: 1 }, violates },
      torn: { set: { tornWrite: 1 }, violates },
    },
  });
  expect((await run(['check', 'store'], [subject])).out).toContain(
    'Known not to survive torn writes: --variant torn\n',
  );
  expect(await followAdvice([subject], 'store', '--set=crash=2')).toContain(
    'store --set crash=2 --set loss=1',
  );
});

test('the command for a file must suit all of its specs', async () => {
  const file = 'store.ts';
  const subject = storeWith({ common });
  const counter = system({
    name: 'counter',
    define: () => behaviour({ n: 0 }, { up: () => ({ n: 1 }) }),
  });
  const other = spec(counter, {
    about: 'counts',
    properties: [invariant('is small', ({ n }) => n < 2)],
  });
  expect(await followAdvice({ [file]: () => ({ subject }) }, file)).toEqual([
    'diskLoss, tornWrite',
    'store.ts --set diskLoss=1',
    0,
  ]);
  expect(await followAdvice({ [file]: () => ({ subject, other }) }, file)).toEqual([
    'diskLoss, tornWrite',
    undefined,
    undefined,
  ]);
  expect(await followAdvice({ [file]: () => ({ other }) }, file)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test('a first crash is suggested without the reduction of rising numbers, unless liveness needs it', () => {
  const scopes = configureScopes(lamportMutexSpec);
  const commandFor = (checked: typeof scopes) =>
    findUntriedFaults(lamportMutexSpec, {}, checked, [], []).command;
  expect(commandFor(scopes)).not.toContain('rising=false');
  expect(commandFor(scopes.map((scope) => ({ ...scope, properties: [] })))).toBe(
    'npm run check lamport-mutex -- --set crash=1 --set restart=1 --set rising=false',
  );
});

test('async code has its own faults', async () => {
  const tasks = inEveryOrder({ name: 'idle', world: {}, tasks: { ann: async () => {} } });
  const subject = spec(tasks, { about: 'does nothing', faults: reboot, properties: [] });
  expect(await followAdvice([subject], 'idle')).toEqual([
    'loss, duplication, pause',
    'idle --set loss=1',
    0,
  ]);
});

test('JSON lists the faults after a pass only', async () => {
  const faultsWith = async (setting: string) => {
    const { out } = await run(
      ['check', 'store', '--format=json', '--set', setting],
      [storeWith({ common })],
    );
    return JSON.parse(out).untriedFaults;
  };
  expect(await faultsWith('diskLoss=1')).toEqual(['tornWrite']);
  expect(await faultsWith('tornWrite=1')).toBeUndefined();
});

test.each<[Spec['choices']['connections'], readonly string[]]>([
  ['all', []],
  [['write'], []],
  [[], ['loss', 'duplication']],
])('with the FIFO connections %j, the faults of single messages are %j', (connections, faults) => {
  const subject = spec(model, { about: 'writes', properties: [], network: 'fifo', connections });
  const untried = findUntriedFaults(subject, {}, configureScopes(subject), [], []).faults;
  expect(untried.filter((fault) => ['loss', 'duplication'].includes(fault))).toEqual(faults);
});

test('drift is suggested for a model that reads clocks, where it breaks last-write-wins', async () => {
  type Time = Rising<'time'>;
  const Time = rising('time');
  const { role, protocol, step, send } = vocabulary<
    { kind: 'row'; at: Time },
    'creator' | 'editor',
    never,
    Time
  >();
  const creator = role({
    clock: Time,
    initial: () => false,
    actions: {
      create: (isDone, { now }) => !isDone && step(true, send('editor', { kind: 'row', at: now })),
    },
  });
  const editor = role<{ created: Time; edited: Time }>({
    clock: Time,
    initial: () => ({ created: Time.none, edited: Time.none }),
    on: { row: (_, { at }, { now }) => step({ created: at, edited: now }) },
  });
  const roles = () => ({
    creator: { count: 1, role: creator },
    editor: { count: 1, role: editor },
  });
  const subject = spec(protocol({ name: 'timestamps', roles }), {
    about: 'the write with the later timestamp wins',
    rising: { time: 3 },
    properties: [
      invariant(
        'an edit wins',
        each('editor', ({ created, edited }) => edited >= created),
      ),
    ],
  });
  const [faults] = await followAdvice([subject], 'timestamps');
  expect(faults).toBe('crash, restart, loss, duplication, drift');
  expect(await run(['check', 'timestamps', '--set=drift=1'], [subject])).toMatchObject({ code: 1 });
});

test.each<[Spec['scopes'], string]>([
  [{ broken: { disconnect: 1 } }, '--set overtake=1'],
  [{ rebooted: reboot, deep: { disconnect: 1 } }, '--set overtake=1'],
  [{ calm: {}, deep: { disconnect: 1 } }, '--set disconnect=1 --set overtake=1'],
])('with connections and the scopes %j, overtake is tried with %s', (scopes, options) => {
  const sockets = { network: 'fifo', connections: 'all' } as const;
  const subject = spec(model, { about: 'writes', properties: [], ...sockets, scopes });
  const { faults, command } = findUntriedFaults(
    subject,
    {},
    configureScopes(subject),
    [subject],
    [],
  );
  expect(faults).toContain('overtake');
  expect(command).toBe(`npm run check store -- ${options}`);
});
