import { randomUUID } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../../checker/commands/library/check.ts';
import {
  each,
  eventually,
  invariant,
  rulebook,
  spec,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { pathOfTrace } from '../../../../../checker/output/explorer/path-of-trace.ts';
import { PathReplayer } from '../../../../../checker/output/explorer/replayed-path.ts';
import { traceOfPath } from '../../../../../checker/output/explorer/trace-of-path.ts';
import { coreOf } from '../../../../../checker/systems/service/core-of.ts';
import { run } from '../../../commands/cli/fake-io.ts';

type Message = { kind: 'ask'; payload: { z: number; a: number } } | { kind: 'grant' };

/** Each call defines the classes anew, as a freshly loaded program does. */
function lock({ replay = false, isDeclared = false } = {}) {
  const { mutableRole, protocol } = vocabulary<Message, 'server' | 'client'>();
  const rules = rulebook({ isFree: (grants: number) => grants === 0 });
  class Grant {
    to = '';
    isFor(name: string) {
      return this.to === name;
    }
  }
  class Audit {
    count = 0;
  }
  class Server {
    grants: Grant[] = [];
    audit: Audit | null = null;
    get isTaken() {
      return this.grants.length > 0;
    }
  }
  const server = mutableRole({
    initial: () => new Server(),
    durable: ['grants'],
    constants: isDeclared ? [Audit] : [],
    on: {
      ask(s, { from, payload }, { send }) {
        if (payload.z > 1) s.audit ??= new Audit();
        if (s.grants.some((one) => one.isFor(`${from}`)) || !rules.isFree(s.grants.length)) return;
        s.grants.push(Object.assign(new Grant(), { to: `${from}` }));
        send(from, { kind: 'grant' });
      },
    },
  });
  const client = mutableRole({
    replay,
    initial({ send }) {
      send('server', { kind: 'ask', payload: { z: 1, a: 2 } });
      return { isHolding: false };
    },
    view: ({ isHolding }) => ({ isHolding }),
    on: {
      grant(c) {
        c.isHolding = true;
      },
    },
  });
  const model = protocol({
    name: 'lock',
    rules,
    roles: () => ({ server: { count: 1, role: server }, client: { count: 2, role: client } }),
  });
  const safety = spec(model, {
    about: 'a lock',
    faults: { crash: 1, restart: 1, loss: 1, duplication: 1 },
    properties: [invariant('one holder', ({ client }) => client.count((one) => one.isHolding) < 2)],
    variants: {
      generous: { set: { isFree: true }, violates: 'one holder' },
      forgetful: { forgets: { server: ['grants'] }, violates: 'one holder' },
    },
  });
  return { model, safety };
}

describe('a mutable role works with', () => {
  const { model, safety } = lock();

  test('faults, durable fields and both engines', async () => {
    const fast = await check(safety);
    expect(fast).toMatchObject({ outcome: 'holds', audit: { states: expect.any(Number) } });
    expect(await check(safety, { engine: 'reference' })).toMatchObject({
      outcome: 'holds',
      states: fast.states,
    });
    expect(
      (await check(safety, { variant: 'forgetful' })).counterexample?.trace.steps,
    ).toHaveLength(6);
  });

  test('liveness', async () => {
    const fairness = weak('deliver');
    const live = spec(model, {
      about: 'a lock',
      properties: [
        eventually('granted', ({ client }) => client.some((one) => one.isHolding), { fairness }),
      ],
    });
    expect((await check(live)).outcome).toBe('holds');
    expect((await check(live, { set: { loss: 1 } })).outcome).toBe('violated');
  });

  test("network: 'any', unless it has replay", async () => {
    const set = { network: 'any' };
    expect(await check(safety, { set })).toMatchObject({ outcome: 'holds', isCovering: true });
    expect((await check(safety, { set, variant: 'forgetful' })).outcome).toBe('violated');
    await expect(check(lock({ replay: true }).safety, { set })).rejects.toThrow(
      'does not apply to this model, because role client has replay',
    );
  });

  test('rules and --mutate', async () => {
    const { out } = await run(['check', 'lock', '--mutate'], [safety]);
    expect(out).toMatch(/isFree.*one holder.*server\.grants.*one holder/s);
    expect(out).not.toContain('~');
  });

  test('traces and diagrams, which show no hidden fields', async () => {
    const { out, files } = await run(['check', 'lock', '--variant', 'generous'], [safety]);
    const diagram = files.get('counterexamples/lock/generous.svg');
    expect(out).toContain('grants + {to client-1}');
    expect(diagram).toContain('isHolding');
    expect(out + diagram).not.toContain('~');
    const replayed = await run(['replay', 'counterexamples/lock/generous.json'], [lock().safety], {
      files,
    });
    expect(replayed.out).toContain('one holder');
    expect(replayed.err).toBe('');
  });

  test('a property that reads a getter is rejected', async () => {
    const reading = spec(model, {
      about: 'a lock',
      properties: [
        invariant(
          'never taken',
          each('server', (s) => !s.isTaken),
        ),
      ],
    });
    await expect(check(reading)).rejects.toThrow('reads "isTaken", which is a getter or a method');
  });
});

test('the explorer walks along a counterexample in a new copy of the program', async () => {
  const { safety } = lock();
  const variant = 'forgetful';
  const { trace } = (await check(safety, { variant })).counterexample!;
  const walk = pathOfTrace(configure(safety, { variant }), trace)!;
  const replayed = new PathReplayer([lock().safety]).replay(walk);
  if (typeof replayed === 'string') throw new Error(replayed);
  expect(traceOfPath(replayed.nodes.at(-1)!, walk)).toMatchObject({
    property: { name: 'one holder' },
  });
});

describe('holds/core', () => {
  const serverOf = ({ model, safety }: ReturnType<typeof lock>) => coreOf(model, safety, 'server');
  const ask = (from: string, z = 1) =>
    ({ receives: { kind: 'ask', payload: { z, a: 2 } }, from }) as const;
  const storedAfter = (z: number) => {
    const core = serverOf(lock());
    return JSON.parse(
      JSON.stringify(core.write(core.steps(core.first.next, ask('client-1', z))[0]!.next)),
    );
  };

  test('restores classes in a new copy of the program', () => {
    const core = serverOf(lock());
    const local = core.read(storedAfter(1));
    expect(local.grants).toEqual([{ to: 'client-1' }]);
    expect(core.steps(local, ask('client-2'))).toEqual([]);
  });

  test.each([true, false])(
    'restores a class that no sampled step creates (declared: %s)',
    (isDeclared) => {
      const core = serverOf(lock({ isDeclared }));
      expect(core.steps(core.read(storedAfter(2)), ask('client-2'))).toEqual([]);
    },
  );

  test('has the real clock and real random numbers', () => {
    const { mutableRole, protocol } = vocabulary<never, 'p'>();
    const role = mutableRole({
      initial: () => ({ id: '', at: 0 }),
      actions: {
        stamp: (s) => s.at === 0 && Object.assign(s, { id: randomUUID(), at: Date.now() }),
      },
    });
    const model = protocol({ name: 'stamps', roles: () => ({ p: { count: 1, role } }) });
    const faults = { crash: 1, restart: 1, loss: 1, duplication: 1 };
    const core = coreOf(
      model,
      spec(model, { about: 'stamps', faults, properties: [invariant('any', () => true)] }),
      'p',
    );
    const before = Date.now();
    const [one, other] = [0, 1].map(() => core.steps(core.first.next, { act: 'stamp' })[0]?.next);
    expect(one?.id).not.toBe(other?.id);
    expect(one?.at).toBeGreaterThanOrEqual(before);
    expect(one?.at).toBeLessThanOrEqual(Date.now());
  });

  test('rejects replay', () => {
    const { model, safety } = lock({ replay: true });
    expect(() => coreOf(model, safety, 'client')).toThrow('holds/core cannot use replay');
  });
});

test('types are inferred', () => {
  const { mutableRole, protocol } = vocabulary<{ kind: 'ping'; n: number }, 'node', 'retry'>();
  class Node {
    seen = new Map<string, number>();
    bump() {
      return this.seen.size;
    }
  }
  const node = mutableRole({
    initial: () => new Node(),
    durable: ['seen'],
    on: {
      ping(_, { from }, { send, start }) {
        // @ts-expect-error a field is missing
        send(from, { kind: 'ping' });
        // @ts-expect-error there is no such timer
        start('again', 1);
      },
    },
  });
  mutableRole({
    initial: ({ self }) => ({ self, n: 0 }),
    durable: ['n'],
    actions: { up: (s) => s.n++ },
  });
  // @ts-expect-error there is no such field
  mutableRole({ initial: () => new Node(), durable: ['sean'] });
  mutableRole({
    initial: () => new Node(),
    view: (s) => ({ count: s.bump() }),
    durable: ['count'],
    recover: (s, _, saved) => s.seen.set('saved', saved.count),
  });
  spec(protocol({ name: 'types', roles: () => ({ node: { count: 2, role: node } }) }), {
    about: 'types',
    properties: [
      invariant('Immutable.js', ({ node }) => node.every(({ seen }) => seen.every((n) => n > 0))),
      // @ts-expect-error properties see no methods
      invariant('no methods', ({ node }) => node.every((s) => s.bump() > 0)),
    ],
  });
  // @ts-expect-error the option is misspelt
  expect(() => mutableRole({ initial: () => ({}), unorderd: true })).toThrow(
    'Did you mean unordered?',
  );
});
