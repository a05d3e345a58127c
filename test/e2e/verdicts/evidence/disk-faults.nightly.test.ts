import { Map, Record } from 'immutable';
import { describe, expect, test } from 'vitest';
import { reachable, some, spec, vocabulary } from '../../../../checker/index.ts';
import type { FieldOrder } from '../../../../checker/language/model/disk.ts';
import { jsonOf, textOf } from './report.ts';
import { storeSpec } from './store.ts';

describe('budgets', () => {
  test.each([
    ['mirrors=2,crash=1,restart=1,diskLoss=2', 'up to 1 crash, 1 restart, 1 lost disk'],
    ['crash=1,restart=unlimited', 'up to 1 crash, 1 restart'],
    ['crash=3,restart=1', 'up to 2 crashes, 1 restart'],
    ['restart=1', 'none'],
  ])('%s allows %s', async (settings, faults) => {
    expect(await textOf(storeSpec, '--set', settings)).toContain(`faults ${faults} `);
  });

  test('more lost disks than crashes get a warning', async () => {
    const withBudgets = (set: string) => jsonOf(storeSpec, '--set', `mirrors=2,restart=1,${set}`);
    expect(await withBudgets('crash=1,diskLoss=1')).toMatchObject({ warnings: [] });
    expect(await withBudgets('crash=1,diskLoss=2')).toMatchObject({
      warnings: ['unspendable-budget: diskLoss'],
    });
    expect(await withBudgets('crash=2,diskLoss=2')).toMatchObject({ verdict: 'VIOLATED' });
  });
});

type Disk = { a: unknown; b: unknown };
const { role, protocol, step, send } = vocabulary<{ kind: 'saved' }, 'db'>();

/** The warnings about a process that writes some fields in an action, and some in `recover`. */
async function warningsOf(
  a: unknown,
  saved: Partial<Disk>,
  recovered: readonly Partial<Disk>[] = [{}],
  order: FieldOrder<keyof Disk> = [],
) {
  const db = role<Disk & { isDone: boolean }>({
    initial: () => ({ a, b: 0, isDone: false }),
    durable: ['a', 'b'],
    actions: {
      save: (me) =>
        !me.isDone && step({ ...me, ...saved, isDone: true }, send('db', { kind: 'saved' })),
    },
    on: { saved: () => false },
    recover: (me) => recovered.map((fields) => step({ ...me, ...fields })),
  });
  const subject = spec(protocol({ name: 'db', roles: () => ({ db: { count: 1, role: db } }) }), {
    about: 'one write',
    faults: { crash: 2, restart: 2, tornWrite: 1 },
    writeOrder: { db: order },
    properties: [
      reachable(
        'it saves',
        some('db', ({ isDone }) => isDone),
      ),
    ],
  });
  const { verdict, warnings } = await jsonOf(subject);
  expect(verdict).toBe(warnings.includes('recover-never-torn: db') ? 'UNTESTED' : 'HOLDS');
  return warnings;
}

describe('a step that changes several parts of a durable field', () => {
  const before = { log: 1, table: 0 };
  const after = { log: 0, table: 1 };
  const Files = Record(before);

  test.each<[string, (files: typeof before) => unknown]>([
    ['an object', (files) => files],
    ['a nested object', (files) => ({ files })],
    ['an array', Object.values],
    ['a Map', (files) => Map(files)],
    ['a Record', Files],
  ])('gets a warning if the field is %s', async (_, store) => {
    expect(await warningsOf(store(before), { a: store(after) })).toEqual(['field-never-torn: db']);
  });

  test('gets none if other writes are separated, or the field is declared atomic', async () => {
    expect(await warningsOf(before, { a: after, b: 1 })).toEqual([]);
    expect(await warningsOf(before, { a: after }, [{}], [['a']])).toEqual([]);
  });
});

test('appending a record, or removing the first, is one write', async () => {
  expect(await warningsOf([], { a: [{ key: 1, value: 2 }] })).toEqual([]);
  expect(await warningsOf([1, 2, 3], { a: [2, 3] })).toEqual([]);
});

test('recover gets a warning only for several writes that are not atomic', async () => {
  const both = [{ a: 2, b: 2 }];
  expect(await warningsOf(0, { a: 1, b: 1 }, both, ['b', 'a'])).toEqual(['recover-never-torn: db']);
  expect(await warningsOf(0, { a: 1 }, both, [['b', 'a']])).toEqual([]);
  expect(await warningsOf(0, { a: 1 }, [{ b: 2 }])).toEqual([]);
});

test('recover gets no warning if its alternatives include the partial writes', async () => {
  const alternatives = [{ a: 2 }, { a: 2, b: 2 }];
  expect(await warningsOf(0, { a: 1 }, alternatives, ['a', 'b'])).toEqual([]);
  expect(await warningsOf(0, { a: 1 }, alternatives, ['b', 'a'])).toEqual([
    'recover-never-torn: db',
  ]);
});
