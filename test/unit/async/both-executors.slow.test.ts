import assert from 'node:assert';
import { join } from 'node:path';
import { Set as Tags } from 'immutable';
import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../checker/index.ts';

class Store {
  value = '';
  async get() {
    return this.value;
  }
  async set(value: string) {
    this.value = value;
  }
  size() {
    return this.value.length;
  }
}

class InvalidName extends TypeError {}

type Client = Pick<Store, 'get' | 'set'>;
const imported = { size: () => 0 };

const ALL_ERRORS = { 'task-throws': 'names may be invalid' };

const fail = (error: unknown): never => {
  throw error;
};

describe.each(['snapshotted', 'live'])('%s fakes', (form) => {
  async function verdictOf(code: (store: Client) => unknown, set = {}, replaces = {}, accept = {}) {
    const tasks = {
      a: ({ store }: { store: Client }) => store.set('x').then(() => code(store)),
      b: ({ store }: { store: Client }) => store.get(),
    };
    const about = 'one program';
    const goesOn = ({ store }: { store: { value: string } }) => store.value !== 'gave up';
    const live = () =>
      inEveryOrder({ name: form, world: () => ({ store: new Store() }), tasks, replaces });
    const snapshotted = () =>
      inEveryOrder({ name: form, world: { store: new Store() }, tasks, replaces });
    const { outcome, diagnostics } = await check(
      form === 'live'
        ? spec(live(), { about, accept, properties: [invariant('never gives up', goesOn)] })
        : spec(snapshotted(), { about, accept, properties: [invariant('never gives up', goesOn)] }),
      { set },
    );
    const warnings = diagnostics.filter(({ severity }) => severity !== 'note');
    return [outcome, ...warnings.map(({ code, subject }) => `${code}: ${subject}`)];
  }

  test.each<readonly [string, () => unknown]>([
    ['with new', () => fail(new TypeError("Cannot read properties of null (reading 'name')"))],
    ['without new', () => fail(TypeError('name must be unused'))],
    ['of an older subclass', () => fail(new InvalidName('name must be unused'))],
    ['of a new subclass', () => fail(new (class extends TypeError {})('name must be unused'))],
  ])('a TypeError that the code constructs %s can be accepted', async (_, code) => {
    expect(await verdictOf(code)).toEqual(['violated']);
    expect(await verdictOf(code, {}, {}, ALL_ERRORS)).toEqual(['holds']);
  });

  test.each<readonly [string, () => unknown]>([
    ['JavaScript', () => JSON.parse('null').name],
    ['a built-in function', () => BigInt(JSON.parse('null'))],
    ['Node.js', () => join(JSON.parse('1'))],
    ['a package', () => Tags(JSON.parse('1'))],
    ['an assertion', () => assert(false)],
  ])('an error of %s is a violation that accept does not remove', async (_, code) => {
    expect(await verdictOf(code, {}, {}, ALL_ERRORS)).toEqual(['violated']);
  });

  test('a member that the fake lacks is named', async () => {
    expect(await verdictOf((store) => Reflect.get(store, 'flush')?.())).toEqual([
      'holds',
      'missing-fake-member: store.flush',
    ]);
  });

  test('a synchronous method of a replaced object is a warning', async () => {
    expect(await verdictOf(() => imported.size(), {}, { store: imported })).toEqual([
      'holds',
      'synchronous-method-replaced: store.size',
    ]);
  });
});

test("with snapshots, a server's getter that throws is rejected", () => {
  const model = inEveryOrder({
    name: 'getter',
    world: { store: new Store() },
    tasks: {
      server: ({ store }) => ({
        read: () => store.get(),
        get size() {
          return fail(new Error('not ready'));
        },
      }),
    },
  });
  const checked = async () => check(spec(model, { about: 'one read', properties: [] }));
  return expect(checked).rejects.toThrow('a getter of server failed: not ready');
});

test('an empty schedule is rejected', () => {
  const world = () => ({ store: new Store() });
  const model = inEveryOrder({ name: 'empty', world, tasks: { a: ({ store }) => store.get() } });
  const empty = spec(model, { about: 'one read', properties: [] });
  return expect(check(empty, { schedule: [] })).rejects.toThrow('empty: the schedule is empty');
});

test('the watched TypeError behaves like the original', () => {
  const error = new TypeError('mine', { cause: 1 });
  expect([error.constructor, error.cause]).toEqual([TypeError, 1]);
  expect(error.stack?.split('\n')[1]).toContain('both-executors.slow.test.ts');
  expect(() => JSON.parse('null').name).toThrow(TypeError);
});
