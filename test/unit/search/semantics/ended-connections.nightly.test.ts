import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { runsToDrive } from '../../../../checker/commands/library/vitest.ts';
import {
  behaviour,
  each,
  eachStep,
  eventLoop,
  eventually,
  invariant,
  type ProcessId,
  reachable,
  type Spec,
  some,
  spec,
  stepInvariant,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { isLiveness } from '../../../../checker/language/property/property.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import type { EnvironmentDefinition } from '../../../../checker/language/spec/environment.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import { coreOf } from '../../../../checker/systems/service/core-of.ts';
import { expectAgreementOf, searching } from '../../../oracles/reference/agreement.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { findTrace } from '../trace/search.ts';

const SOCKETS = { about: 'an example', network: 'fifo', connections: 'all' } as const;

/** Checks a spec with both engines, which must agree. */
async function checked(subject: Spec) {
  const configuration = configure(subject);
  // The oracle does not decide liveness.
  const properties = configuration.properties.filter(({ kind }) => !isLiveness(kind));
  await expectAgreementOf({ ...configuration, properties });
  return checkConfiguration(configure(subject), searching('bfs', { keepGoing: true }));
}

async function report(subject: Spec, ...options: readonly string[]) {
  const { out, err, files, code } = await run(['check', subject.name, ...options], [subject]);
  const json = [...files].find(([path]) => path.endsWith('.json'))?.[1] ?? '';
  return { code, json, text: (out + err).replaceAll(/\s+/g, ' ') };
}

const IN_ORDER = 'no client writes after its successor';

function sessionLock(isFenced: boolean, symmetric = false): Spec {
  type Message = { kind: 'acquire' } | { kind: 'granted' | 'write'; token: number };
  const { role, protocol, step, send } = vocabulary<Message, 'lock' | 'storage' | 'client'>();

  const lock = role<{ holder: ProcessId | null; token: number }>({
    initial: () => ({ holder: null, token: 0 }),
    on: {
      acquire: ({ holder, token }, { from }) =>
        holder === null &&
        step({ holder: from, token: token + 1 }, send(from, { kind: 'granted', token: token + 1 })),
    },
    onDisconnect: (me, { peer }) => me.holder === peer && step({ ...me, holder: null }),
  });
  const client = role<'idle' | 'waiting' | 'holding'>({
    initial: () => 'idle',
    actions: { ask: (at) => at === 'idle' && step('waiting', send('lock', { kind: 'acquire' })) },
    on: { granted: (_, { token }) => step('holding', send('storage', { kind: 'write', token })) },
  });

  const storage = role<{ writes: readonly number[] }>({
    initial: () => ({ writes: [] }),
    on: {
      write: ({ writes }, { token }) =>
        !(isFenced && token < (writes.at(-1) ?? 0)) && step({ writes: [...writes, token] }),
    },
  });
  const roles = () => ({
    lock: { count: 1, role: lock },
    storage: { count: 1, role: storage },
    client: { count: 2, role: client, symmetric },
  });
  return spec(protocol({ name: 'lock', roles }), {
    ...SOCKETS,
    faults: { crash: 1 },
    crashing: ['client'],
    properties: [
      invariant(
        IN_ORDER,
        each('storage', ({ writes }) => writes.join() !== '2,1'),
      ),
      reachable(
        'both clients write',
        some('storage', ({ writes }) => writes.length === 2),
      ),
    ],
  });
}

describe('a lock that ends with its connection', () => {
  test.each([false, true])(
    "lets a dead holder's write land late (symmetric: %s)",
    async (symmetric) => {
      expect(await checked(sessionLock(false, symmetric))).toMatchObject({ outcome: 'violated' });
    },
  );

  test('is safe with fencing', async () => {
    expect(await checked(sessionLock(true))).toMatchObject({
      outcome: 'holds',
      states: 106,
      properties: [{ status: 'holds' }, { status: 'reached' }],
    });
  });

  test('has a trace that says what the crash kept, and replays only with that', async () => {
    const subject = sessionLock(false);
    const trace = traceFromJson((await report(subject)).json);
    const crash = trace.steps.find(({ transition }) => transition.kind === 'crash');
    expect(crash?.kept).toMatchObject([{ to: 'storage', message: { kind: 'write', token: 1 } }]);
    expect(trace.steps.at(-1)?.transition).toMatchObject({ kind: 'deliver', connection: 'ended' });
    expect(replayTrace(trace, configure(subject)).verdict).toBe('confirmed');
    const steps = trace.steps.map(({ kept: _, ...rest }) => rest);
    expect(replayTrace({ ...trace, steps }, configure(subject)).verdict).toBe('differs');
  });

  test('fails in a guided search too', async () => {
    expect(await check(sessionLock(false), { strategy: 'guided' })).toMatchObject({
      outcome: 'violated',
    });
  });
});

describe('a registry in which the last write wins', () => {
  const { role, protocol, step, send } = vocabulary<
    { kind: 'put'; version: number },
    'agent' | 'registry'
  >();
  const put = (version: number) => step(version, send('registry', { kind: 'put', version }));
  const agent = role<number>({
    initial: () => 0,
    actions: { change: (version) => version < 2 && put(version + 1) },
    onDisconnect: put,
  });

  function registrySpec(
    environment: EnvironmentDefinition<'agent' | 'registry'>,
    compares = false,
  ): Spec {
    const registry = role<number>({
      initial: () => 0,
      on: { put: (own, { version }) => step(compares ? Math.max(own, version) : version) },
    });
    const roles = () => ({
      agent: { count: 1, role: agent },
      registry: { count: 1, role: registry },
    });
    return spec(protocol({ name: 'registry', roles }), {
      ...SOCKETS,
      ...environment,
      properties: [
        stepInvariant(
          'never goes back',
          eachStep('registry', (before, after) => after >= before),
        ),
        eventually(
          'catches up',
          each('registry', (version) => version === 2),
          { fairness: weak('deliver', 'change') },
        ),
      ],
    });
  }

  test('holds while connections are read in order', async () => {
    expect(await checked(registrySpec({ faults: { disconnect: 2 } }))).toMatchObject({
      outcome: 'holds',
      states: 76,
    });
  });

  test('goes back if a newer connection overtakes an older one', () => {
    const subject = registrySpec({ faults: { disconnect: 1, overtake: 1 } });
    const { steps } = findTrace(configure(subject), 'never goes back');
    expect(steps.slice(-3).map(({ transition }) => transition)).toMatchObject([
      { kind: 'overtake', process: 'registry', from: 'agent' },
      { kind: 'deliver', message: { version: 2 } },
      { kind: 'deliver', message: { version: 1 }, connection: 'overtaken' },
    ]);
  });

  test.each<EnvironmentDefinition<'agent' | 'registry'>>([
    { faults: { disconnect: 2, overtake: 2 } },
    { faults: { disconnect: 1, overtake: 1, partition: 1, pause: 1 } },
    { faults: { disconnect: 2, overtake: 1, loss: 1, duplication: 1 }, capacity: 2 },
    { faults: { disconnect: 'unlimited', overtake: 'unlimited' }, equalMessages: 'merged' },
  ])('is safe if it compares versions, with %j', async (environment) => {
    const { properties } = await checked(registrySpec(environment, true));
    expect(properties[0]).toMatchObject({ status: 'holds' });
  });

  test('reads an overtaken message under fairness', async () => {
    const subject = registrySpec({ faults: { disconnect: 2, overtake: 1 } }, true);
    expect(await check(subject)).toMatchObject({ outcome: 'holds' });
  });
});

type Kind = 'open' | 'bye' | 'welcome';
const { role, mutableRole, protocol, step, send, close } = vocabulary<
  { kind: Kind },
  'client' | 'server'
>();
const toServer = (kind: Kind) => send('server', { kind });

const pairOf = <Client, Server>(
  client: ReturnType<typeof role<Client>>,
  server: ReturnType<typeof role<Server>>,
) =>
  protocol({
    name: 'pair',
    roles: () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } }),
  });

describe('a crash without onDisconnect', () => {
  const client = role<{ life: number; welcomedIn: number }>({
    initial: () => step({ life: 1, welcomedIn: 0 }, toServer('open'), toServer('bye')),
    durable: 'everything',
    recover: (me) => step({ ...me, life: me.life + 1 }),
    on: { welcome: (me) => step({ ...me, welcomedIn: me.life }) },
  });
  const server = role<string>({
    initial: () => '',
    on: {
      open: (log, { from }) => step(`${log}o`, send(from, { kind: 'welcome' })),
      bye: (log) => step(`${log}b`),
    },
  });

  test.each([
    ['fifo', ['a gap', 'a reply reaches the next incarnation']],
    ['unordered', ['a reply reaches the next incarnation']],
  ] as const)('keeps messages in a network that is %s', async (network, unreached) => {
    const subject = spec(pairOf(client, server), {
      ...SOCKETS,
      network,
      faults: { crash: 1, restart: 1 },
      crashing: ['client'],
      properties: [
        reachable(
          'both messages outlive a restart',
          ({ client }, { inFlight }) =>
            inFlight.size === 2 && client.some(({ life }) => life === 2),
        ),
        reachable(
          'a gap',
          ({ server }, { inFlight }) => inFlight.isEmpty() && server.includes('b'),
        ),
        reachable(
          'a reply reaches the next incarnation',
          some('client', ({ welcomedIn }) => welcomedIn === 2),
        ),
      ],
    });
    const { properties } = await checked(subject);
    expect(properties.filter(({ status }) => status !== 'reached').map(({ name }) => name)).toEqual(
      unreached,
    );
  });
});

type Client = { reopened: boolean; lateClose: boolean };
const START = { reopened: false, lateClose: false };
const reopening = role<Client>({
  initial: () => step(START, toServer('open')),
  actions: {
    reopen: (me) =>
      !me.reopened && step({ ...me, reopened: true }, close('server'), toServer('open')),
  },
  onDisconnect: (me, { reconnected }) => step({ ...me, lateClose: reconnected }),
});
const mutable = (replay: boolean | ReturnType<typeof eventLoop>) =>
  mutableRole({
    replay,
    initial: ({ send }) => {
      send('server', { kind: 'open' });
      return { ...START };
    },
    view: ({ reopened, lateClose }) => ({ reopened, lateClose }),
    actions: {
      reopen(me, { send, close, when }) {
        when(!me.reopened);
        me.reopened = true;
        close('server');
        send('server', { kind: 'open' });
      },
    },
    onDisconnect(me, { reconnected }) {
      me.lateClose = reconnected;
    },
  });
const server = role({ initial: () => false, on: { open: () => step(true) } });
const LATE = 'the old socket closes after the new one opened';
const replacing = (
  client: typeof reopening,
  environment: EnvironmentDefinition<'client' | 'server'> = {},
): Spec =>
  spec(pairOf(client, server), {
    ...SOCKETS,
    ...environment,
    properties: [
      reachable(
        LATE,
        some('client', ({ lateClose }) => lateClose),
      ),
    ],
  });

describe('close', () => {
  test('lets a client replace its socket without a fault', async () => {
    expect(await checked(replacing(reopening))).toMatchObject({
      states: 8,
      properties: [{ status: 'reached' }],
    });
    const [first] = findTrace(configure(replacing(reopening)), LATE).steps;
    expect(first).toMatchObject({ closed: ['server'], sent: [{ message: { kind: 'open' } }] });
  });

  test.each([false, true, eventLoop()])('works in a mutable role (%#)', async (replay) => {
    expect(await check(replacing(mutable(replay)))).toMatchObject({
      outcome: 'holds',
      unreached: [],
    });
  });

  test.each([
    [{}, 'holds'],
    [{ disconnect: 1 }, 'violated'],
  ])(
    'delivers all that was sent before the notice, unless a break cuts it: %j',
    async (faults, outcome) => {
      const leaving = role<boolean>({
        initial: () => false,
        actions: { leave: (left) => !left && step(true, toServer('bye'), close('server')) },
      });
      const waiting = role<string>({
        initial: () => 'waiting',
        on: { bye: (at) => at === 'waiting' && step('done') },
        onDisconnect: (at) => at === 'waiting' && step('cut off'),
      });
      const subject = spec(pairOf(leaving, waiting), {
        ...SOCKETS,
        faults,
        properties: [
          invariant(
            'bye comes first',
            each('server', (at) => at !== 'cut off'),
          ),
        ],
      });
      expect(await checked(subject)).toMatchObject({ outcome });
    },
  );
});

test('close in a handler ends the connection of its message, and not a newer one', async () => {
  const replacingTwice = role<number>({
    initial: () => 0,
    actions: {
      go: (count) =>
        count === 0 &&
        step(1, toServer('bye'), toServer('welcome'), close('server'), toServer('open')),
    },
  });
  const closing = role<string>({
    initial: () => '',
    on: {
      bye: (log, { from }) => step(`${log}b`, close(from)),
      welcome: (log) => step(`${log}w`),
      open: (log) => step(`${log}o`),
    },
  });
  const subject = spec(pairOf(replacingTwice, closing), {
    ...SOCKETS,
    properties: [
      eventually(
        'only the rest of the old connection is dropped',
        each('server', (log) => log === 'bo'),
        { fairness: weak('go', 'deliver') },
      ),
    ],
  });
  expect(await checked(subject)).toMatchObject({ outcome: 'holds', states: 4 });
});

const { onDisconnect: _, ...deaf } = reopening;
test.each<[typeof reopening, EnvironmentDefinition<'client' | 'server'>, RegExp]>([
  [deaf, { network: 'unordered' }, /"reopen" of role client calls close.* network: 'fifo'/],
  [deaf, { connections: [] }, /calls close.* Add connections: 'all'/],
  [
    { ...deaf, initial: () => step(START, close('server')) },
    {},
    /initial of role client calls close/,
  ],
  [{ ...deaf, actions: { go: (me) => step(me, close('client')) } }, {}, /no connection to itself/],
])('close is rejected where it has no meaning (%#)', async (client, environment, reason) => {
  const { code, text } = await report(replacing(client, environment));
  expect(text).toMatch(reason);
  expect(code).toBe(2);
});

test('a synchronous tick drops the kept messages behind a cut link, but not their notice', async () => {
  const { role, protocol, step, send, close } = vocabulary<
    { kind: 'open' },
    'client' | 'server',
    'retry'
  >();
  const hello = () => send('server', { kind: 'open' });
  const client = role<null>({
    initial: () => step(null, hello()),
    initialTimers: { retry: 1 },
    timers: { retry: () => step(null, hello(), close('server'), hello()) },
  });
  const counting = role<{ read: number; told: number }>({
    initial: () => ({ read: 0, told: 0 }),
    initialTimers: { retry: 2 },
    timers: { retry: () => false },
    on: { open: (me) => step({ ...me, read: me.read + 1 }) },
    onDisconnect: (me) => step({ ...me, told: me.told + 1 }),
  });
  const roles = () => ({
    client: { count: 1, role: client },
    server: { count: 1, role: counting },
  });
  const subject = spec(protocol({ name: 'ticking', roles }), {
    ...SOCKETS,
    synchronous: true,
    faults: { partition: 1, overtake: 1 },
    properties: [
      reachable(
        'told without reading',
        some('server', ({ read, told }) => read === 0 && told === 1),
      ),
      eventually(
        'told once',
        each('server', ({ told }) => told === 1),
        { fairness: weak('deliver', 'tick', 'timer retry', 'heal') },
      ),
    ],
  });
  expect(await checked(subject)).toMatchObject({
    properties: [{ status: 'reached' }, { status: 'holds' }],
  });
});

test('a driver needs no function for overtake', async () => {
  const client = role<boolean>({
    initial: () => step(false, toServer('open')),
    actions: { go: (done) => !done && step(true, close('server'), toServer('bye')) },
  });
  const logging = role<string>({
    initial: () => '',
    on: { open: (log) => step(`${log}o`), bye: (log) => step(`${log}b`) },
  });
  const model = pairOf(client, logging);
  const subject = spec(model, {
    ...SOCKETS,
    faults: { overtake: 1 },
    properties: [
      reachable(
        'reversed',
        some('server', (log) => log === 'bo'),
      ),
    ],
  });
  const logs: string[] = [];
  for (const run of await runsToDrive(model, subject)) {
    let log = '';
    const on = { open: () => (log += 'o'), bye: () => (log += 'b') };
    await run.drive({ roles: { server: { on } }, compare: () => {} });
    logs.push(log);
  }
  expect(logs).toContain('bo');
});

test('a service learns which connections a step closes', () => {
  const core = coreOf(pairOf(reopening, server), replacing(reopening), 'client', {
    never: ['crash', 'restart', 'loss', 'duplication'],
  });
  expect(core.steps(START, { act: 'reopen' })).toMatchObject([
    { closes: [{ peer: 'server', after: 0 }], sent: [{ message: { kind: 'open' } }] },
  ]);
});

test('if no message opens a connection, the first warning says so', async () => {
  const client = role<string>({
    initial: () => 'online',
    on: { bye: () => step('lost') },
    onDisconnect: () => step('resuming', toServer('open')),
  });
  const refusing = role({
    initial: () => 0,
    on: { open: (me, { from }) => step(me, send(from, { kind: 'bye' })) },
  });
  const subject = spec(pairOf(client, refusing), {
    ...SOCKETS,
    faults: { disconnect: 1 },
    properties: [
      invariant(
        'never lost',
        each('client', (at) => at !== 'lost'),
      ),
    ],
  });
  const { diagnostics = [] } = await check(subject);
  expect(diagnostics[0]?.seen).toBe(
    'The fault disconnect never happened, because no message opened a connection.',
  );
  expect(diagnostics.filter(({ code }) => code === 'action-never-taken')).toHaveLength(1);
});

test('a state-machine model with faults is pointed to the recipe for stores', () => {
  const model = system({
    name: 'store',
    define: () => behaviour({ done: false }, { put: () => ({ done: true }) }),
  });
  const properties = [invariant('any', () => true)];
  expect(() => spec(model, { about: 'a store', faults: { crash: 1 }, properties })).toThrow(
    'designs-around-a-shared-store.md',
  );
});
