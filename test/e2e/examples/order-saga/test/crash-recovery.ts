// Kills the service four times and then lets it finish. Every order must end, and its log must match the model and the stored state.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Pool } from 'pg';
import { expect, test } from 'vitest';
import '../../../../../checker/commands/library/vitest.ts';
import { orderSagaLog } from '../logs/order-saga.ts';

/** The test uses its own schema, and keeps it for inspection. */
const PGOPTIONS = '-c search_path=kill_test';

/** Runs the service. @param kill when to kill it, if at all */
const run = (kill = '') =>
  spawnSync(
    process.execPath,
    [
      ...['tsx', ...(kill ? ['./service/killer.ts'] : [])].flatMap((one) => ['--import', one]),
      'service/run.ts',
    ],
    {
      cwd: join(import.meta.dirname, '..'),
      env: { ...process.env, PGOPTIONS, KILL: kill },
      stdio: 'inherit',
    },
  );

test('the service matches the model despite crashes', { timeout: 300_000 }, async () => {
  const pool = new Pool({ options: PGOPTIONS });
  await pool.query('drop schema if exists kill_test cascade; create schema kill_test');
  for (const kill of ['before commit', 'after commit', 'after commit', 'after commit'])
    expect(run(kill).signal).toBe('SIGKILL');
  expect(run().status).toBe(0);

  const open = await pool.query(
    `select * from states where process = 'order' and state not in ('"complete"', '"cancelled"')`,
  );
  expect(open.rows).toEqual([]);
  // Each order's log, followed by its stored state.
  const { rows } = await pool.query<{ lines: unknown[] }>(`
    select json_agg(line order by id) as lines from (
      select id, saga, line from journal
      union all
      select 1e9, saga, jsonb_build_object('process', process, 'after', jsonb_build_object('now', state))
      from states
    ) as lines group by saga`);
  expect(rows).toHaveLength(150);
  for (const { lines } of rows) expect(lines).toBeARunOf(orderSagaLog);
  await pool.end();
});
