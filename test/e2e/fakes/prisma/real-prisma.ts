import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import pg from 'pg';
import type { FakeTable } from '../../../../checker/index.ts';
import { missingPostgres, postgres } from '../../../support/servers.ts';

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);

/** Why tests with Prisma are skipped; undefined if they are not. */
export const missingPrisma: string | undefined =
  major === 20 && minor < 19 ? 'Prisma needs Node.js 20.19' : missingPostgres;

/** A row of the table in `schema.prisma`. */
export interface Item {
  readonly id: number;
  readonly key: string | null;
  readonly n: number | null;
  readonly tag: string | null;
  readonly big?: bigint | null;
  readonly at?: Date | null;
  readonly meta?: object | null;
  readonly cost?: object | null;
}

export type Items = Omit<FakeTable<Item>, 'rows' | 'lastId' | 'unique' | 'defaults'>;

/** What the real client and the fake have in common. */
export interface Client {
  readonly item: Items;
  $transaction<Result>(
    work: (tx: { readonly item: Items }) => Promise<Result>,
    options?: { readonly isolationLevel?: string; readonly timeout?: number },
  ): Promise<Result>;
}

const FILES = ['package.json', 'package-lock.json', 'schema.prisma'];

/** Installs Prisma and generates its client, once for each version of these files. Returns the folder. */
function installPrisma(): string {
  const source = (name: string) => resolve('test/e2e/fakes/prisma', name);
  const hash = createHash('sha256');
  for (const name of FILES) hash.update(readFileSync(source(name)));
  const folder = resolve('node_modules/.cache', `prisma-${hash.digest('hex').slice(0, 12)}`);
  if (existsSync(join(folder, 'complete'))) return folder;
  mkdirSync(folder, { recursive: true });
  for (const name of FILES) copyFileSync(source(name), join(folder, name));
  const env = {
    // The settings of the npm that runs these tests would point to this repository.
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('npm_'))),
    // Only migrations use the schema engine. Naming any file keeps Prisma from downloading it.
    PRISMA_SCHEMA_ENGINE_BINARY: '/bin/false',
    CHECKPOINT_DISABLE: '1',
  };
  const options = { cwd: folder, env, stdio: 'pipe' } as const;
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--prefer-offline'], options);
  execFileSync(process.execPath, ['node_modules/prisma/build/index.js', 'generate'], options);
  writeFileSync(join(folder, 'complete'), '');
  return folder;
}

/** Starts a PostgreSQL server with the table `item`, and connects Prisma to it. */
export async function realPrisma() {
  const load = createRequire(join(installPrisma(), 'package.json'));
  const { PrismaClient, Prisma } = load('./generated');
  const { PrismaPg } = load('@prisma/adapter-pg');
  const server = await postgres('deadlock_timeout=20ms', 'autovacuum=off');
  const connection = { host: server.host, user: 'postgres' };
  const admin = new pg.Client(connection);
  await admin.connect();
  await admin.query(
    'create table item (id serial primary key, key text unique, n int, tag text, big bigint unique, at timestamp(3), meta jsonb, cost numeric)',
  );
  const client: Client & { $disconnect(): Promise<void> } = new PrismaClient({
    adapter: new PrismaPg(connection),
  });
  const errors: Readonly<Record<string, abstract new () => Error>> = Prisma;
  return {
    client,
    errors,
    decimal: (text: string): object => new Prisma.Decimal(text),
    /**
     * Replaces the rows, whose ids must count from 1.
     * @param keepsOrder whether the storage must be fresh, so that the order of a scan is predictable
     */
    async reset(rows: readonly Item[], keepsOrder = false): Promise<void> {
      const literal = (value: unknown) => (value === null ? 'null' : `'${value}'`);
      const values = rows.map(({ id, key, n, tag }) => `(${[id, key, n, tag].map(literal)})`);
      await admin.query(
        `${keepsOrder ? 'truncate' : 'delete from'} item; insert into item values ${values}; select setval('item_id_seq', ${rows.length})`,
      );
    },
    /** Whether a statement is waiting for a lock. */
    async isBlocked(): Promise<boolean> {
      const { rows } = await admin.query(
        "select from pg_stat_activity where wait_event_type = 'Lock' and cardinality(pg_blocking_pids(pid)) > 0",
      );
      return rows.length > 0;
    },
    async stop(): Promise<void> {
      await Promise.all([client.$disconnect(), admin.end()]);
      await server.stop();
    },
  };
}

export type RealPrisma = Awaited<ReturnType<typeof realPrisma>>;
