import { describe, expect, test } from 'vitest';
import {
  type Call,
  calls,
  linearizable,
  register,
  type SequentialObject,
  type Spec,
  sequentiallyConsistent,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { traceFromJson, traceToJson } from '../../../../checker/output/render/trace-json.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { traceOf } from '../../../../checker/search/trace/build-trace.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import { expectAgreementOf, searching } from '../../../oracles/reference/agreement.ts';

type Message =
  | { readonly kind: 'set' | 'ask' | 'done'; readonly attempt: number }
  | { readonly kind: 'told'; readonly attempt: number; readonly value: number };

const { role, protocol, step, send, sendAll } = vocabulary<Message, 'replica' | 'client'>();

/** Holds 0 until it is set, then 1. */
const replica = role<number>({
  initial: () => 0,
  on: {
    set: (_, { from, attempt }) => step(1, send(from, { kind: 'done', attempt })),
    ask: (held, { from, attempt }) =>
      step(held, send(from, { kind: 'told', attempt, value: held })),
  },
});

interface Client {
  readonly at: 'idle' | 'writing' | 'reading' | 'over';
  readonly told: number | null;
  /** Distinguishes replies to this call from replies to a call before a crash. */
  readonly attempt: number;
}

/** Writes to all replicas and waits for one reply, or reads from one replica. */
const client = (believesOldReplies: boolean) => {
  const isOld = (client: Client, attempt: number) =>
    attempt !== client.attempt && !believesOldReplies;
  return role<Client>({
    initial: () => ({ at: 'idle', told: null, attempt: 0 }),
    durable: ['attempt'],
    actions: {
      write: ({ at, told, attempt: last }, { all }) => {
        const attempt = last + 1;
        const next: Client = { at: 'writing', told, attempt };
        return at === 'idle' && step(next, sendAll(all('replica'), { kind: 'set', attempt }));
      },
      read: ({ at, told, attempt: last }, { all }) => {
        const attempt = last + 1;
        const next: Client = { at: 'reading', told, attempt };
        return (
          at === 'idle' &&
          all('replica').map((one) => step(next, send(one, { kind: 'ask', attempt })))
        );
      },
    },
    on: {
      done: (client, { attempt }) =>
        client.at === 'writing' && !isOld(client, attempt) && step({ ...client, at: 'over' }),
      told: (client, { attempt, value }) =>
        client.at === 'reading' &&
        !isOld(client, attempt) &&
        step({ ...client, at: 'over', told: value }),
    },
  });
};

const replicated = protocol({
  name: 'replicated register',
  parameters: { second: false, believesOldReplies: false },
  roles: ({ second, believesOldReplies }) => ({
    replica: { count: second ? 2 : 1, role: replica },
    client: { count: 2, role: client(believesOldReplies) },
  }),
});

function specThat(keep: 'history' | 'monitor'): Spec {
  const observed = calls(replicated, {
    object: register(0),
    clients: {
      client: {
        invoked: (before, { at }) => {
          if (before?.at === at) return undefined;
          if (at === 'writing') return { kind: 'write', value: 1 };
          return at === 'reading' && { kind: 'read' };
        },
        answered: (before, after) => {
          if (after.at !== 'over' || before.at === 'over') return undefined;
          return before.at === 'writing' ? 'ok' : (after.told ?? undefined);
        },
      },
    },
    keep,
  });
  return spec(observed, {
    about: 'a register that is written to one replica of several and read from one',
    crashing: ['client'],
    properties: [
      linearizable('it is linearizable', observed),
      ...(keep === 'history'
        ? [sequentiallyConsistent('it is sequentially consistent', observed)]
        : []),
    ],
  });
}

const KEPT = ['history', 'monitor'] as const;
const FAULTS = { crash: 1, restart: 1 };

describe.each(KEPT)('calls that are recorded with a %s', (keep) => {
  const spec = specThat(keep);

  for (const { name, set, tags } of [
    { name: 'one replica', set: {}, tags: [] },
    { name: 'one replica, clients that crash', set: FAULTS, tags: ['full'] },
    { name: 'two replicas', set: { second: true }, tags: [] },
  ])
    test(`agree with the reference explorer: ${name}`, { tags, timeout: 60_000 }, () =>
      expectAgreementOf(configure(spec, { set })),
    );

  test('calls of one replica are linearizable, also if clients crash and restart', async () => {
    const result = await checkConfiguration(configure(spec, { set: FAULTS }), searching('bfs'));
    expect(result.outcome).toBe('holds');
  });

  test('calls are not linearizable if a client accepts a reply to a call from before its crash', async () => {
    const settings = { ...FAULTS, believesOldReplies: true };
    const result = await checkConfiguration(configure(spec, { set: settings }), searching('bfs'));
    expect(result.properties[0]?.status).toBe('violated');
    expect(result.properties[0]?.reason).toContain('×');
  });

  test('calls of two replicas are not linearizable, and the trace replays', async () => {
    const configuration = configure(spec, { set: { second: true } });
    const result = await checkConfiguration(configuration, searching('bfs'));
    const [found] = result.properties;
    const { name, kind, path, reason } = found ?? {};
    if (name === undefined || kind === undefined || path === undefined || reason === undefined)
      throw new Error('a violation has a path and a reason');
    const trace = traceOf(configuration, path, { name, kind, reason });
    expect(replayTrace(traceFromJson(traceToJson(trace)), configuration)).toEqual({
      verdict: 'confirmed',
      trace,
    });
    expect(path.steps).toHaveLength(6);
    expect(reason.split('\n')).toHaveLength(4);
    expect(reason).toContain("explains client-2's read: 0");
  });
});

test('two replicas read once are sequentially consistent', async () => {
  const configuration = configure(specThat('history'), { set: { second: true } });
  const result = await checkConfiguration(configuration, searching('bfs', { keepGoing: true }));
  expect(result.properties.map(({ status }) => status)).toEqual(['violated', 'holds']);
});

test('a monitor cannot be used for sequential consistency', () => {
  const observed = calls(replicated, { object: register(0), clients: {}, keep: 'monitor' });
  expect(() => sequentiallyConsistent('it is', observed)).toThrow(/keep: 'history'/);
});

test.each(KEPT)('an object that returns undefined is rejected, with a %s', async (keep) => {
  const observed = calls(replicated, {
    object: register<number | undefined>(undefined) as SequentialObject<Call, number | 'ok'>,
    clients: {
      client: {
        invoked: (before, { at }) => before?.at !== at && at === 'reading' && { kind: 'read' },
        answered: (_, { told }) => told ?? undefined,
      },
    },
    keep,
  });
  const one = spec(observed, { about: '', properties: [linearizable('it is', observed)] });
  await expect(checkConfiguration(configure(one), searching('bfs'))).rejects.toThrow(
    'object "register" returns undefined for read, but undefined means that the call is still pending',
  );
});
