import { describe, expect, test } from 'vitest';
import { type CheckOptions, check } from '../../../../checker/commands/library/check.ts';
import {
  each,
  eventLoop,
  eventually,
  integer,
  invariant,
  reachable,
  rulebook,
  type Spec,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import type { EnvironmentDefinition } from '../../../../checker/language/spec/environment.ts';
import { emptyPath } from '../../../../checker/output/explorer/path.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import { describeSettings } from '../../../../checker/output/render/heading.ts';
import { traceFromJson } from '../../../../checker/output/render/trace-json.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import { logOf } from '../../../../checker/systems/log/mapping.ts';
import { writeLog } from '../../../../checker/systems/log/write.ts';
import { coreOf } from '../../../../checker/systems/service/core-of.ts';
import { mqttSession } from '../../../../models/mqtt-session.ts';
import { mqttSessionSpec } from '../../../../specs/mqtt-session.ts';
import { run } from '../../commands/cli/fake-io.ts';

type Name = 'client' | 'server';

const { role, mutableRole, protocol, step, send } = vocabulary<{ kind: 'row'; n: number }, Name>();
const row = (n: number) => send('server', { kind: 'row', n });

const client = role<{ readonly told: number }>({
  initial: () => step({ told: 0 }, row(1), row(2)),
});
const listening: typeof client = {
  ...client,
  onDisconnect: ({ told }) => step({ told: told + 1 }),
};
const server = role({
  initial: () => ({ rows: '' }),
  on: { row: ({ rows }, { n }) => step({ rows: rows + n }) },
});
const rolesWith = (clientRole: typeof client) => () => ({
  client: { count: 1, role: clientRole },
  server: { count: 1, role: server },
});

const SOCKET = { about: 'rows on a socket', network: 'fifo', connections: 'all' } as const;
const BREAKING = { ...SOCKET, faults: { disconnect: 1 } };

const rowsSpec = (clientRole = client, environment: EnvironmentDefinition<Name> = {}): Spec =>
  spec(protocol({ name: 'rows', roles: rolesWith(clientRole) }), {
    ...BREAKING,
    ...environment,
    properties: [
      invariant(
        'a socket delivers a prefix',
        each('server', ({ rows }) => '12'.startsWith(rows)),
      ),
      reachable(
        'the tail is lost while both ends live',
        ({ server }, { inFlight }) =>
          inFlight.isEmpty() && server.every(({ rows }) => rows === '1'),
      ),
    ],
  });

async function report(subject: Spec, ...options: readonly string[]) {
  const { out, err, files, code } = await run(['check', subject.name, ...options], [subject]);
  const file = (ending: string) => [...files].find(([path]) => path.endsWith(ending))?.[1] ?? '';
  return { code, file, text: (out + err).replaceAll(/\s+/g, ' ') };
}

describe('a broken connection', () => {
  // The server has 0, 1 or 2 rows before the break, and after it any prefix of the rest is in flight: 3 + (3 + 2 + 1) states.
  test.each<CheckOptions>([{}, { engine: 'reference' }])(
    'delivers a prefix with %j',
    async (options) => {
      expect(await check(rowsSpec(), options)).toMatchObject({
        outcome: 'holds',
        states: 9,
        unreached: [],
      });
    },
  );

  test('is suggested only where it applies', async () => {
    const { text } = await report(rowsSpec(client, { faults: {} }));
    expect(text).toMatch(/Not checked: broken connections.* --set disconnect=1/);
    const other = await report(rowsSpec(client, { faults: {}, connections: [] }));
    expect(other.text).not.toContain('disconnect');
  });

  test('is a choice in the explorer', () => {
    const replayed = new PathReplayer([rowsSpec()]).replay(emptyPath({ spec: 'rows' }));
    if (typeof replayed === 'string') throw new Error(replayed);
    expect(replayed.nodes[0]!.enabled.slice(-3).map(({ effects }) => effects)).toEqual([
      ['loses row {n 1} to server', 'loses row {n 2} to server'],
      ['leaves row {n 1} to server in flight', 'loses row {n 2} to server'],
      ['leaves row {n 1} to server in flight', 'leaves row {n 2} to server in flight'],
    ]);
  });

  test('is shown with the messages that it lost, and replayed', async () => {
    const gap = rowsSpec({
      initial: () => step({ told: 0 }, row(1)),
      actions: { more: ({ told }) => told === 0 && step({ told: 1 }, row(2)) },
      onDisconnect: (me) => me.told === 1 && step(me, row(3)),
    });
    const { text, file } = await report(gap);
    for (const shown of [text, file('.dot'), file('.svg')]) {
      expect(shown).toContain('the connection between');
      expect(shown).toContain('loses row');
    }
    const trace = traceFromJson(file('.json'));
    expect(replayTrace(trace, configure(gap)).verdict).toBe('confirmed');
  });
});

describe('onDisconnect', () => {
  const toldSpec = (clientRole: typeof client, term: string): Spec =>
    spec(protocol({ name: 'rows', roles: rolesWith(clientRole) }), {
      ...BREAKING,
      properties: [
        eventually(
          'told',
          each('client', ({ told }) => told === 1),
          { fairness: weak('disconnect', term) },
        ),
      ],
    });

  test.each([
    ['deliver', 'holds'],
    ['onDisconnect', 'holds'],
    ['receive row', 'violated'],
  ])('with fairness for %s, that it runs %s', async (term, outcome) => {
    expect(await check(toldSpec(listening, term))).toMatchObject({ outcome });
  });

  test.each([false, true, eventLoop()])('runs in a mutable role (%#)', async (replay) => {
    const mutable = mutableRole({
      replay,
      initial: ({ send }) => {
        send('server', { kind: 'row', n: 1 });
        return { told: 0 };
      },
      view: ({ told }) => ({ told }),
      onDisconnect(me, { peer, reconnected }, { all }) {
        if (peer === all('server')[0] && !reconnected) me.told++;
      },
    });
    expect(await check(toldSpec(mutable, 'deliver'))).toMatchObject({ outcome: 'holds' });
  });

  test('follows a message to a process that is down, which is shown as lost', async () => {
    const recovering: typeof client = {
      ...listening,
      onDisconnect: ({ told }) => step({ told: told + 1 }, row(3)),
    };
    const refused = spec(protocol({ name: 'rows', roles: rolesWith(recovering) }), {
      ...SOCKET,
      faults: { crash: 1 },
      properties: [
        invariant(
          'told once',
          each('client', ({ told }) => told < 2),
        ),
      ],
    });
    const { text, file } = await report(refused);
    expect(text).toContain('fails after 3 steps');
    expect(file('.dot')).toContain('lost on a broken');
  });
});

describe('the handler', () => {
  test('is rejected for logs', () => {
    const mapping = logOf(mqttSession, mqttSessionSpec, { state: {}, message: () => undefined });
    expect(() => [...writeLog(mapping, 1)]).toThrow(
      'a log does not record the end of a connection',
    );
  });

  test('is named if it throws', async () => {
    const onDisconnect = () => {
      throw new Error('no session');
    };
    const { text, code } = await report(rowsSpec({ ...client, onDisconnect }));
    expect(code).toBe(1);
    expect(text).toMatch(/learns that its connection to server has ended.*no session/);
  });

  test('runs in a service', () => {
    const broker = coreOf(mqttSession, mqttSessionSpec, 'broker', {
      never: ['loss', 'duplication'],
    });
    const attached = { ...broker.first.next, isAttached: true, identified: 1 };
    const attachedAfter = (reconnected: boolean) =>
      broker
        .steps(attached, { disconnected: 'client', reconnected })
        .map(({ next }) => next.isAttached);
    expect([false, true].map(attachedAfter)).toEqual([[false], []]);
  });
});

test.each<[typeof client, EnvironmentDefinition<Name>, RegExp]>([
  [client, { network: 'unordered' }, /the fault disconnect .* network: 'fifo'/],
  [client, { network: 'any' }, /does not apply .* allows broken connections/],
  [client, { connections: [] }, /Add connections: 'all'/],
  [client, { faults: { disconnect: 1, byzantine: 1 } }, /in separate specs, although neither/],
  [{ ...client, actions: { disconnect: () => false } }, {}, /Rename the action/],
  [listening, { network: 'any', faults: {} }, /does not apply .* client has onDisconnect/],
  [listening, { faults: { disconnect: 'unlimited' } }, /notices would pile up/],
  [listening, { faults: { crash: 'unlimited', restart: 'unlimited' } }, /notices would pile up/],
])('an unsupported combination is rejected (%#)', async (clientRole, environment, reason) => {
  const { code, text } = await report(rowsSpec(clientRole, environment));
  expect(code).toBe(2);
  expect(text).toMatch(reason);
});

describe("a spec's own disconnect keeps its meaning", () => {
  const roles = rolesWith(client);

  test('as a parameter, in whatever order a trace lists its settings', async () => {
    const parameters = { disconnect: integer(1, { from: 0, to: 2 }) };
    const own = spec(protocol({ name: 'rows', parameters, roles }), {
      ...SOCKET,
      properties: [
        invariant(
          'empty',
          each('server', ({ rows }) => rows === ''),
        ),
      ],
    });
    expect(configure(own).environment.budget.disconnect).toBe(0);
    const trace = traceFromJson((await report(own)).file('.json'));
    const reversed = Object.fromEntries(Object.entries(trace.parameters).reverse());
    expect(describeSettings({ ...trace, parameters: reversed })).toEqual([
      'network = fifo',
      'disconnect = 1',
    ]);
  });

  test('as a rule', () => {
    const rules = rulebook({ disconnect: (idle: number) => idle });
    const own = spec(protocol({ name: 'rows', rules, roles }), {
      ...SOCKET,
      properties: [invariant('any', () => true)],
    });
    expect(configure(own, { set: { disconnect: 1 } })).toMatchObject({
      replacedRules: ['disconnect'],
      environment: { budget: { disconnect: 0 } },
    });
  });

  test('as an action', async () => {
    const own: typeof client = { ...client, actions: { disconnect: () => step({ told: 1 }) } };
    expect(await check(rowsSpec(own, { faults: {} }))).toMatchObject({
      outcome: 'holds',
      states: 6,
    });
  });
});
