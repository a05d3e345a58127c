/**
 * `fakePrisma`: an in-memory Prisma client with PostgreSQL's transaction semantics, so that async code can be checked without a database.
 */

import { ModelError } from '../../../../language/errors.ts';
import { a, recordOf, validateArguments } from '../../../../language/validators.ts';
import { caller, onCrash } from '../../../caller.ts';
import { setDriver } from '../../../tasks/driver.ts';
import { PRISMA_DRIVER, type PrismaTransactionOptions } from './client.ts';
import { FakeDatabase, type StatementMode } from './database.ts';
import { FakeTable } from './table.ts';
import type { Isolation } from './transaction.ts';

/**
 * Creates a fake of a Prisma client on PostgreSQL, with `$transaction`. Put it directly in `world`, and call it through the client that
 * a task receives.
 *
 * ```ts
 * world: { prisma: fakePrisma({ user: new FakeTable<User>({ unique: ['email'] }) }) }
 * ```
 *
 * @param tables a `FakeTable` for each Prisma model, by name
 */
export function fakePrisma<Tables extends Readonly<Record<string, object>>>(
  tables: Tables,
): FakePrisma<Tables> & Tables {
  validateArguments('fakePrisma', { tables: recordOf(aTable) }, { tables });
  return Object.assign(new FakePrisma<Tables>(), tables);
}

const aTable = a('created with new FakeTable(…)', (value) => value instanceof FakeTable);

export class FakePrisma<Tables> {
  /**
   * Runs a callback whose writes take effect together or not at all. As in PostgreSQL, a write locks its row until the transaction ends,
   * and an error of the database aborts the transaction.
   */
  async $transaction<Result>(
    _work: (tx: Tables) => Promise<Result>,
    _options?: PrismaTransactionOptions,
  ): Promise<Result> {
    // In a task, the driver handles this call.
    throw new ModelError(
      "fakePrisma's $transaction works only in a task of inEveryOrder. Put the fake directly in world, and call it through the client that the task receives.",
    );
  }

  /** Receives a statement, or the end of a transaction, from the client-side driver. It is not part of Prisma's API. */
  async $execute(
    id: number,
    mode: StatementMode,
    isolation: Isolation | null,
    call: string,
    ...args: readonly unknown[]
  ): Promise<unknown> {
    const database = new FakeDatabase(this);
    if (isolation === null && database.isIdle) {
      const [name = '', method = ''] = call.split('.');
      const table: object = Reflect.get<object, string>(this, name);
      return Reflect.apply(Reflect.get(table, method), table, args);
    }
    const session = { owner: caller(), id, isolation };
    if (call === 'commit') return database.commit(session, mode);
    if (call === 'rollback') return database.rollBack(session);
    if (call === 'detach') return database.detach(session);
    if (call === 'abandon') return database.abandon(session);
    return database.execute(session, mode, call, args);
  }

  /** PostgreSQL rolls back the transactions of a connection that closes. */
  [onCrash](task: string): void {
    new FakeDatabase(this).rollBackAllOf(task);
  }
}

setDriver(FakePrisma, PRISMA_DRIVER);
