import { DatabaseError, type Pool, type PoolClient } from 'pg';
import type { Operation } from '../../../../checker/systems/transactions/transaction.ts';

const READ = 'SELECT list FROM lists WHERE key = $1';
const APPEND = `INSERT INTO lists VALUES ($1, ARRAY[$2::int])
  ON CONFLICT (key) DO UPDATE SET list = lists.list || EXCLUDED.list`;

/** Conflicts with other transactions. */
const CONFLICTS = ['40001', '40P01', '23505'];

/** A mistake in the code of an application. */
export type Mistake =
  | 'a retry repeats only the second half'
  | 'some reads use another connection'
  | 'the first append uses another connection'
  | 'a failed commit is taken for a success'
  | 'a committed transaction is reported as refused';

/** What a transaction says that was committed, with the last mistake. */
export const REFUSED = new Error('refused');

/** Runs a transaction; false if another one was in its way. */
async function isCommitted(client: PoolClient, run: () => Promise<void>): Promise<boolean> {
  try {
    await run();
    return true;
  } catch (error) {
    await client.query('ROLLBACK');
    if (error instanceof DatabaseError && CONFLICTS.includes(error.code ?? '')) return false;
    throw error;
  }
}

/** Runs operations in one serializable transaction of PostgreSQL, with a mistake. */
export function application(pool: Pool, mistake: Mistake) {
  let counted = 0;
  const isEvery = (most: number): boolean => ++counted % most === 0;

  const isOutside = ({ kind }: Operation, at: number): boolean =>
    (mistake === 'the first append uses another connection' && kind === 'append' && at === 0) ||
    (mistake === 'some reads use another connection' && kind === 'read' && isEvery(10));

  /** @param answers those so far, to which it adds */
  const attempt = async (
    client: PoolClient,
    operations: readonly Operation[],
    answers: unknown[],
  ): Promise<void> => {
    await client.query('BEGIN ISOLATION LEVEL SERIALIZABLE');
    for (const [at, one] of [...operations.entries()].slice(answers.length)) {
      const connection = isOutside(one, at) ? pool : client;
      const { rows } = await (one.value === undefined
        ? connection.query(READ, [one.key])
        : connection.query(APPEND, [one.key, one.value]));
      answers.push(rows[0]?.list);
    }
    await client.query('COMMIT');
  };

  const repeated = async (client: PoolClient, operations: readonly Operation[]) => {
    const answers: unknown[] = [];
    const isSuccess = () =>
      mistake === 'a failed commit is taken for a success' && answers.length === operations.length;
    while (!(await isCommitted(client, () => attempt(client, operations, answers))) && !isSuccess())
      if (mistake !== 'a retry repeats only the second half') answers.length = 0;
    return answers;
  };

  return async (operations: readonly Operation[]): Promise<readonly unknown[]> => {
    const client = await pool.connect();
    try {
      const answers = await repeated(client, operations);
      if (mistake === 'a committed transaction is reported as refused' && isEvery(50))
        throw REFUSED;
      return answers;
    } finally {
      client.release();
    }
  };
}
