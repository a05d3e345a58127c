import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Pool } from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { missingPostgres, type Postgres, postgres } from '../../support/servers.ts';

const folder = 'test/e2e/examples/order-saga';

/** Imports a file of the example. */
const imported = (path: string) => import(resolve(folder, path));

describe.skipIf(missingPostgres)(
  'the example service on a PostgreSQL server',
  { timeout: 300_000 },
  async () => {
    let server: Postgres;
    let pool: Pool;
    beforeAll(async () => {
      server = await postgres();
      // The example's files read these.
      process.env['PGHOST'] = server.host;
      process.env['PGUSER'] = 'postgres';
      ({ pool } = await imported('service/database.ts'));
    }, 60_000);
    afterAll(async () => {
      await pool.end();
      await server.stop();
    }, 60_000);

    /** The lines that the orders have in the journal. */
    const journal = async (): Promise<readonly { saga: number; lines: unknown[] }[]> =>
      (
        await pool.query(
          'select saga, json_agg(line order by id) as lines from journal group by saga',
        )
      ).rows;

    // The example's own test.
    if (missingPostgres === undefined) await imported('test/crash-recovery.ts');

    test('events at the same time are taken one after the other', async () => {
      const { handle } = await imported('service/handle.ts');
      const place = (saga: number) => handle.order(saga, { act: 'place' });
      const sagas = Array.from({ length: 50 }, (_, at) => at + 1);
      for (const saga of sagas) await Promise.all([place(saga), place(saga)]);
      // The order exists.
      await place(1);
      expect((await journal()).map(({ lines }) => lines.length)).toEqual(sagas.map(() => 1));
      expect((await pool.query('select from outbox')).rowCount).toBe(50);
    });

    test('a service goes on when its database has started again', async () => {
      const run = async () => {
        const service = spawn(process.execPath, ['--import', 'tsx', 'service/run.ts'], {
          cwd: folder,
          stdio: 'ignore',
        });
        const [code] = await once(service, 'exit');
        return code;
      };
      const before = (await journal()).length;
      const first = run();
      while ((await journal()).length === before) await setTimeout(5);
      await server.restart(500);
      expect(await first).toBe(1);
      expect(await run()).toBe(0);
      const { orderSagaLog } = await imported('logs/order-saga.ts');
      const all = await journal();
      expect(all).toHaveLength(150);
      for (const { lines } of all) expect(lines).toBeARunOf(orderSagaLog);
      const { rows } = await pool.query(
        "select state, count(*)::int from states where process = 'order' group by state order by state",
      );
      expect(rows).toEqual([
        { state: 'cancelled', count: 50 },
        { state: 'complete', count: 100 },
      ]);
    });
  },
);
