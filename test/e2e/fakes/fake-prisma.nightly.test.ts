import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FakeTable } from '../../../checker/index.ts';
import { type Item, missingPrisma, type RealPrisma, realPrisma } from './prisma/real-prisma.ts';
import { statement } from './prisma/statements.ts';
import { fakeOutcomes, type Party, realOutcomes, WORKS } from './prisma/transactions.ts';

const NAMES = Object.keys(WORKS);
const PAIRS = NAMES.flatMap((one, at) => NAMES.slice(at).map((other) => [one, other] as const));

/** Pairs that show the anomalies of each level. */
const CLASSICS = ['read, write', 'write both', 'write skew', 'read or create', 'clear, create'];

/** `HOLDS_PAIRS=all` compares every pair at every level, which takes a few minutes. */
const pairs = (seedOffset: number) =>
  process.env['HOLDS_PAIRS'] === 'all'
    ? PAIRS
    : [
        ...CLASSICS.map((name) => [name, name] as const),
        ...fc.sample(fc.constantFrom(...PAIRS), {
          numRuns: 6,
          seed: (fc.readConfigureGlobal().seed ?? 0) + seedOffset,
        }),
      ];

describe.skipIf(missingPrisma)('fakePrisma, compared with Prisma on PostgreSQL', () => {
  let real: RealPrisma;
  beforeAll(async () => {
    real = await realPrisma();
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
          rows: rows.map((row) => ({ ...row, big: null, at: null, meta: null })),
          unique: ['key', 'big'],
          defaults: { key: null, n: null, tag: null, big: null, at: null, meta: null },
        });
        for (const one of [...statements, ['findMany', {}] as const])
          expect(await resultOf(fake, one)).toEqual(await resultOf(real.client.item, one));
      }),
      { numRuns: process.env['HOLDS_PAIRS'] === 'all' ? 600 : 60 },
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
