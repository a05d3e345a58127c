import { UsageError } from '../../checker/language/errors.ts';
import { testPostgres } from '../e2e/servers/test-postgres.ts';
import { missingPostgres } from '../support/servers.ts';
import { run } from './run.ts';

/** The case that counts executions instead of states. */
export const TRANSACTIONS = 'two short transactions on PostgreSQL';

/** Starts a server, and checks every interleaving of two transfers on it. The CPU time is that of the command alone. */
export async function measureTransactions() {
  if (missingPostgres !== undefined) throw new UsageError(missingPostgres);
  const server = await testPostgres();
  try {
    await server.seed(
      'CREATE TABLE accounts (id int PRIMARY KEY, balance int); INSERT INTO accounts VALUES (1, 100), (2, 100), (3, 100)',
    );
    process.env['DATABASE_URL'] = server.url;
    const { report, ...usage } = await run('test/bench/models/transfers.ts --set preemptions=99');
    const executions = report.states;
    return { executions, ...usage, executionsPerSecond: executions / report.seconds };
  } finally {
    await server.stop();
  }
}
