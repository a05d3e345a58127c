import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  FakeTable,
  fakePrisma,
  freshModules,
  inEveryOrder,
  spec,
} from '../../../../checker/index.ts';
import * as errors from '../examples/src/errors.ts';
import { endsOf } from '../results.ts';

const url = new URL('../examples/src/classify.ts', import.meta.url);
const load = (instead = {}) =>
  freshModules<typeof import('../examples/src/classify.ts')>(url, instead);

test("instanceof in fresh modules accepts the spec's copy of a class, but not a namesake", async () => {
  class Duplicate extends Error {}
  const run = async () =>
    [new errors.Duplicate(), new Duplicate(), new Error()].map(load().isDuplicate);
  expect((await endsOf(run)).ends).toEqual(['done [true,false,false]']);
});

test('that is also true after fakePrisma has extended instanceof for errors', async () => {
  const prisma = fakePrisma({ user: new FakeTable<{ id: number }>() });
  const inserts = inEveryOrder({
    name: 'inserts',
    world: { prisma },
    tasks: {
      async run({ prisma }) {
        await prisma.user.create({ data: { id: 1 } });
        expect(load().isDuplicate(new errors.Duplicate())).toBe(true);
      },
    },
  });
  expect((await check(spec(inserts, { about: 'errors', properties: [] }))).outcome).toBe('holds');
});

test('a class whose origin is unknown is rejected until its module is shared', async () => {
  const run = (instead: object) => async () => load(instead).isMoney(new errors.Money());
  await expect(endsOf(run({}))).rejects.toThrow(/instanceof Money .* passing its module/);
  expect((await endsOf(run({ './errors.ts': errors }))).ends).toEqual(['done true']);
});

test('import() works in fresh modules', async () => {
  expect((await endsOf(() => load().lazyName())).ends).toEqual(['done "b"']);
});
