import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FakeTable } from '../../../checker/index.ts';
import { SEED } from '../../support/samples.ts';
import { type Item, missingPrisma, type RealPrisma, realPrisma } from './prisma/real-prisma.ts';
import { statement } from './prisma/statements.ts';
import { fakeOutcomes, type Party, realOutcomes, WORKS } from './prisma/transactions.ts';

const NAMES = Object.keys(WORKS);
const PAIRS = NAMES.flatMap((one, at) => NAMES.slice(at).map((other) => [one, other] as const));

/** Pairs that show the anomalies of each level. */
const CLASSICS = ['read, write', 'write both', 'write skew', 'read or create', 'clear, create'];

/** Comparing every pair at every level would take minutes, so each seed has some others. */
const pairs = (seedOffset: number) => [
  ...CLASSICS.map((name) => [name, name] as const),
  ...fc.sample(fc.constantFrom(...PAIRS), { numRuns: 6, seed: SEED + seedOffset }),
];

let real: RealPrisma;
beforeAll(async () => {
  if (!missingPrisma) real = await realPrisma();
}, 300_000);
afterAll(() => real?.stop());

/** The result of a statement. An error is described by what code can test. */
const resultOf = async (table: object, [method, args]: readonly [string, object]) => {
  try {
    return await Reflect.apply(Reflect.get(table, method), table, [args]);
  } catch (error) {
    const classes = ['PrismaClientKnownRequestError', 'PrismaClientValidationError'].filter(
      (name) => error instanceof real.errors[name]!,
    );
    const { name, code } = Object(error);
    return { name, code, classes };
  }
};

describe.skipIf(missingPrisma)('fakePrisma, compared with Prisma on PostgreSQL', () => {
  test('random statements have the same results, errors and order of rows', async () => {
    const rows: readonly Item[] = [
      { id: 1, key: 'k1', n: 0, tag: 'a' },
      { id: 2, key: 'k2', n: 1, tag: null },
      { id: 3, key: null, n: null, tag: 'b' },
    ];
    await fc.assert(
      fc.asyncProperty(fc.array(statement, { minLength: 8, maxLength: 16 }), async (statements) => {
        await real.reset(rows, true);
        const fake = new FakeTable<Item>({
          rows: rows.map((row) => ({ ...row, big: null, at: null, meta: null, cost: null })),
          unique: ['key', 'big'],
          defaults: { key: null, n: null, tag: null, big: null, at: null, meta: null, cost: null },
        });
        for (const one of [...statements, ['findMany', {}] as const])
          expect(await resultOf(fake, one)).toEqual(await resultOf(real.client.item, one));
      }),
      { numRuns: 60 },
    );
  });

  test.each([
    ['ReadCommitted', 'ReadCommitted', 0],
    ['RepeatableRead', 'RepeatableRead', 1],
    ['Serializable', 'Serializable', 2],
    ['ReadCommitted', null, 3],
  ] as const)(
    'two tasks at %s and %s have every outcome that they have on the server',
    async (first, second, seedOffset) => {
      const differences: string[] = [];
      for (const [one, other] of pairs(seedOffset)) {
        const parties: [Party, Party] = [
          [one, first],
          [other, second],
        ];
        const expected = await realOutcomes(real, ...parties);
        const actual = await fakeOutcomes(...parties);
        const lacking = [...expected].filter((outcome) => !actual.has(outcome));
        // The fake tries every victim of a deadlock. Under Serializable, the server's failures depend on its query plans.
        const allowed = first === 'Serializable' ? /P2034|P2002/ : /P2034/;
        const extra = [...actual].filter((found) => !expected.has(found) && !allowed.test(found));
        differences.push(
          ...lacking.map((outcome) => `${one} × ${other}, only on the server: ${outcome}`),
          ...extra.map((outcome) => `${one} × ${other}, only in the fake: ${outcome}`),
        );
      }
      expect(differences).toEqual([]);
    },
    600_000,
  );
});

const NOON = ['2030-01-01T12:00:00.000Z', '2030-01-01T13:00:00+01:00', '2030-01-01T12:30:00Z'];

/** Writes a value into a fresh table, and compares it with each operand. @param sample shows the fake the type of the column */
async function expectSameCounts(
  column: string,
  written: unknown,
  operands: readonly unknown[],
  sample?: unknown,
) {
  await real.reset([{ id: 1, key: null, n: null, tag: null }], true);
  const fake = new FakeTable<Item>({ defaults: { [column]: sample ?? null } });
  for (const table of [fake, real.client.item])
    await resultOf(table, ['create', { data: { [column]: written } }]);
  for (const operand of operands)
    for (const name of ['equals', 'lt', 'gte']) {
      const count = ['count', { where: { [column]: { [name]: operand } } }] as const;
      const actual = await resultOf(fake, count);
      const areTexts = typeof written === 'string' && typeof operand === 'string';
      // Without a schema, two texts may be rejected instead.
      if (sample === undefined && areTexts && Object(actual).name === 'ModelError') continue;
      expect(actual, `${written} ${name} ${operand}`).toEqual(
        await resultOf(real.client.item, count),
      );
    }
}

test.skipIf(missingPrisma)('a date compares as on the server, even as ISO text', async () => {
  const dates = [...NOON, ...NOON.map((text) => new Date(text))];
  const invalid = [0, new Date(Number.NaN), '2030-01-01'];
  for (const written of dates) {
    // Text can be written only to a column whose type is known.
    if (written instanceof Date) await expectSameCounts('at', written, dates);
    await expectSameCounts('at', written, [...dates, ...invalid], new Date(0));
  }
});

test.skipIf(missingPrisma)('a decimal compares as on the server, even as text', async () => {
  const costs = ['9.00', '10.00', '9.5', 9.5, 10, real.decimal('9'), real.decimal('10')];
  for (const written of costs) {
    await expectSameCounts('cost', written, costs);
    await expectSameCounts('cost', written, [...costs, '9', '10.0'], real.decimal('0'));
  }
});
