/** The source of a spec whose properties use the objects of packages. `N` is a limit in each, or stands for what differs between machines. */
export const packageSpec = (checker: string) => `import assert from 'node:assert';
import { types } from 'node:util';
import pg from 'pg';
import semver from 'semver';
import { Client, Day, Limit } from 'small';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';
import { behaviour, invariant, spec, system } from ${checker};
const N = Number(process.env.N);
const reading = (name, value) => invariant(name, ({ n }) => n < 2 && value !== undefined);
const parsing = (name, schema) => invariant(name, ({ n }) => n < 2 || schema.safeParse({ n }).success);
const range = new semver.Range(N === 1 ? '^1.0.0' : '>=1.0.0');
const used = z.object({ n: z.number() });
if (N > 1) used.parse({ n: 1 });
export const packages = spec(system({ name: 'packages', define: () => behaviour({ n: 0 }, { up: () => ({ n: 1 }) }) }), {
  about: 'properties that use packages',
  properties: [
    invariant('range', ({ n }) => range.test('1.0.' + n)),
    reading('range options', new semver.Range('1.0.0', { includePrerelease: N > 1 })),
    reading('private field', new Limit(N)),
    reading('date', new Day(N, 0)),
    ...Object.entries({ 'Zod 4': z, 'Zod 3': z3 }).flatMap(([name, zod]) => [
      parsing(name + ' limit', zod.object({ n: zod.number().max(N) })),
      parsing(name + ' optional', zod.object({ n: N > 1 ? zod.number().optional() : zod.number() })),
      parsing(name + ' enum', zod.enum(['a', 'b'].slice(0, N))),
      parsing(name + ' refine', zod.number().refine((n) => n <= N)),
      parsing(name + ' superRefine', zod.number().superRefine((n, context) => n > N && context.addIssue('large'))),
      parsing('same ' + name, zod.object({ n: zod.number().default(() => Math.random()) })),
    ]),
    reading('same schema after use', used),
    reading('same range', new semver.Range('^1.0.0')),
    reading('same date', new Day(1, N)),
    reading('same pool', new pg.Pool({ user: 'user' + N, port: N })),
    reading('same pg client', new pg.Client({ user: 'user' + N })),
    reading('same client', new Client(N)),
    reading('same built-ins', [assert, assert.ok, types.isDate]),
  ],
});
`;

/** The source of the package `small`. */
export const SMALL = `exports.Limit = class { #most; constructor(most) { this.#most = most; } };
exports.Day = class { constructor(time, zone) { this.time = time; this.zone = zone; } valueOf() { return this.time; } };
exports.Client = class { constructor(key) { this.key = key; } async get() {} };
`;
