import { List } from 'immutable';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../../checker/commands/library/check.ts';
import {
  atMost,
  atMostOverall,
  behaviour,
  calls,
  each,
  eachStep,
  eventually,
  invariant,
  leadsTo,
  linearizable,
  observe,
  type ProcessId,
  reachable,
  refines,
  some,
  spec,
  stepInvariant,
  system,
  weak,
} from '../../../../../checker/index.ts';
import { coreOf } from '../../../../../checker/systems/service/core-of.ts';
import { run } from '../../../commands/cli/fake-io.ts';
import { type Context, mutableRole, type Probed, protocol, verdictOn } from './probe.ts';

const verdictOf = (...args: Parameters<typeof check>) =>
  check(...args).then(({ outcome }) => outcome, String);

class Log {
  entries: number[] = [];
  seen = new Set<number>();
  unread = 'never shown';
  get size() {
    return this.entries.length;
  }
  append(entry: number) {
    this.entries.push(entry);
    this.seen.add(entry);
  }
}

/** Each log grows to [2, 1]. */
const logs = {
  initial: () => new Log(),
  actions: { append: (log: Log) => log.size < 2 && log.append(2 - log.size) },
};
const role = mutableRole({ ...logs, view: 'object', durable: ['entries'] });
const model = protocol({ name: 'logs', roles: () => ({ p: { count: 2, role } }) });
const about = 'logs';
const total = (all: Iterable<Log>) => [...all].reduce((sum, log) => sum + log.size, 0);

test('the object reaches every kind of property', async () => {
  const fairness = weak('append');
  const counter = system({
    name: 'counter',
    define: () =>
      behaviour({ count: 0 }, { add: ({ count }) => count < 4 && { count: count + 1 } }),
  });
  const all = spec(model, {
    about,
    properties: [
      invariant('a state', ({ p }) => p.every((log) => log instanceof Log)),
      reachable(
        'some',
        some('p', (log) => log.size === 2),
      ),
      stepInvariant(
        'a step',
        eachStep('p', (before, after) => after.size === before.size + 1),
      ),
      stepInvariant('two states', (a, b) => total(b.p.values()) === total(a.p.values()) + 1),
      eventually(
        'liveness',
        each('p', (log) => log.size === 2),
        { fairness },
      ),
      leadsTo(
        'a trigger',
        each('p', (log) => log.size === 1),
        ({ p }) => total(p.values()) === 4,
        { fairness },
      ),
      refines('a mapping', counter, {
        map: ({ p }) => ({ count: total(p.values()) }),
        keeps: weak('add'),
        fairness,
      }),
    ],
  });
  expect(await check(all)).toMatchObject({ outcome: 'holds', states: 9 });
  const unfair = spec(model, {
    about,
    properties: [
      refines('a mapping', counter, {
        map: ({ p }) => ({ count: total(p.values()) }),
        keeps: weak('add'),
      }),
    ],
  });
  expect(await verdictOf(unfair)).toBe('violated');
});

test('the object reaches bounds', async () => {
  const properties = [invariant('any', () => true)];
  const perProcess = spec(model, {
    about,
    properties,
    bounds: { size: atMost(1, 'p', (log) => log.size) },
  });
  const overall = spec(model, {
    about,
    properties,
    bounds: { size: atMostOverall(2, ({ p }) => total(p.values())) },
  });
  expect([(await check(perProcess)).states, (await check(overall)).states]).toEqual([4, 6]);
});

test('the object reaches a history variable, which may keep its parts', async () => {
  const observed = observe(model, {
    initial: ({ p }) => List([[total(p.values())]]),
    note: { p: (_, after) => (after.size === 2 ? after.entries : undefined) },
    record: (history, entries) => history.push(entries),
  });
  const both = spec(observed, {
    about,
    properties: [reachable('both', (_, { history }) => history.join(' ') === '0 2,1 2,1')],
  });
  expect(await verdictOf(both)).toBe('holds');
});

test('the object reaches the calls of a shared object, also in a counterexample', async () => {
  const called = calls(model, {
    object: { name: 'one', initial: 0, apply: (state: number): [number, number] => [state, 1] },
    clients: {
      p: {
        invoked: (_, after) => after.size === 1 && { kind: 'read' },
        answered: (_, after) => (after.size === 2 ? after.size : undefined),
      },
    },
  });
  const { counterexample } = await check(
    spec(called, { about, properties: [linearizable('atomic', called)] }),
  );
  expect(counterexample?.trace.calls?.calls).toMatchObject([{ from: 1, to: 2 }]);
});

test("the object is restored after a crash, also with network: 'any'", async () => {
  const consistent = spec(model, {
    about,
    faults: { crash: 0, restart: 0 },
    properties: [invariant('seen', ({ p }) => p.every((log) => log.seen.size === log.size))],
  });
  for (const network of ['unordered', 'any']) {
    expect(await verdictOf(consistent, { set: { network } })).toBe('holds');
    expect(await verdictOf(consistent, { set: { network, crash: 1 } })).toBe('violated');
  }
});

test('the states of a service remain data', () => {
  const properties = [invariant('any', () => true)];
  const faults = { crash: 1, restart: 1, loss: 1, duplication: 1 };
  const core = coreOf(model, spec(model, { about, faults, properties }), 'p');
  expect(core.read(core.write(core.first.next)).seen.isEmpty()).toBe(true);
});

test('reports and diagrams are those of the copy', async () => {
  const outputWith = (options: { view?: 'object' }) => {
    const roles = () => ({ p: { count: 2, role: mutableRole({ ...logs, ...options }) } });
    const short = spec(protocol({ name: 'logs', roles }), {
      about,
      properties: [invariant('short', ({ p }) => p.every((log) => log.entries.length < 2))],
      storyboard: {
        milestones: { appends: eachStep('p', (a, b) => a.seen.size < b.seen.size) },
        shows: { p: ({ seen }) => ({ seen }) },
      },
    });
    return run(['check', 'logs'], [short]).then(({ out, files }) => ({
      reason: /Violated.*/.exec(out)?.[0],
      diagrams: [...files].filter(([name]) => name.endsWith('.svg')),
    }));
  };
  const copy = await outputWith({});
  expect(copy.diagrams).toHaveLength(1);
  expect(await outputWith({ view: 'object' })).toEqual(copy);
});

describe('a property that changes the object is rejected', () => {
  test.each<[string, string, (log: Log) => unknown]>([
    ['a sort', 'state.entries', (log) => log.entries.sort()],
    ['a field', 'state', (log) => Object.assign(log, { unread: log.size > 1 ? '' : log.unread })],
    ['a new field', 'state', (log) => log.size > 1 && Reflect.set(log, 'cache', 0)],
    ['the order of a Set', 'state.seen', ({ seen }) => seen.delete(2) && seen.add(2)],
    [
      'before an exception',
      'state.entries',
      (log) => log.size > 1 && log.entries.pop()!.toFixed(-1),
    ],
  ])('%s', async (_, path, change) => {
    const changing = spec(model, {
      about,
      properties: [
        invariant(
          'changes',
          each('p', (log) => change(log) !== null),
        ),
      ],
    });
    expect(await verdictOf(changing)).toMatch(`property "changes": changes ${path} of p-1.`);
  });

  test('but not if it works on a copy', async () => {
    const sorting = spec(model, {
      about,
      properties: [
        invariant(
          'sorts',
          each('p', (log) => log.entries.toSorted().length === log.size),
        ),
      ],
    });
    expect(await verdictOf(sorting)).toBe('holds');
  });
});

describe('with symmetry', () => {
  class Member {
    heard = new Set<ProcessId>();
    readonly peers: readonly ProcessId[];
    readonly context: Context;
    readonly isSelf: (id: ProcessId) => boolean;
    constructor(context: Context) {
      const { self, peers } = context;
      this.peers = peers;
      this.context = context;
      this.isSelf = (id) => id === self;
    }
  }
  const members = (holds: (member: Member, self: ProcessId) => boolean) => {
    const member = mutableRole({
      view: 'object',
      unordered: true,
      initial: (context) => new Member(context),
      actions: { hear: ({ heard, peers }, { choose }) => heard.add(choose(peers)) },
    });
    const roles = () => ({ p: { count: 3, symmetric: true, role: member } });
    return spec(protocol({ name: 'members', roles }), {
      about: 'members',
      properties: [
        invariant(
          'ok',
          each('p', (one, { self }) => holds(one, self)),
        ),
      ],
    });
  };

  test('each process has its own peers and closures', async () => {
    const own = members(({ peers, isSelf }, self) => isSelf(self) && !peers.some(isSelf));
    // The directed graphs on three unlabelled nodes.
    expect(await check(own)).toMatchObject({ outcome: 'holds', states: 16 });
  });

  test('a property cannot depend on an order that is ignored', async () => {
    const ordered = members(({ heard, peers }) => heard.size < 2 || [...heard][0] === peers[0]);
    expect(await verdictOf(ordered)).toMatch(/different results.*remove unordered/s);
  });

  test('a property cannot use the context', async () => {
    const lost = members(({ context }, self) => context.self !== self);
    expect(await verdictOf(lost)).toMatch('the context was used outside a step');
  });
});

test("replay and view: 'object' exclude each other", async () => {
  const replayed: Probed<object> = { initial: () => ({}), replay: true, view: 'object' };
  await expect(verdictOn(replayed).catch(String)).resolves.toMatch('replay needs a view function');
});
