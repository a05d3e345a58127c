// One small application, written with each client. Its tasks share a pool, as the requests of a real one do.
import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { integer, pgTable, serial, text } from 'drizzle-orm/pg-core';
import pg from 'pg';
import postgresJs from 'postgres';

export const SCHEMA = `
  CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);
  INSERT INTO accounts VALUES (1, 100);
  CREATE TABLE bookings (id serial PRIMARY KEY, slot text, guest text)`;

export interface Shop {
  /** Reads the balance and writes the sum, in a transaction. */
  deposit(amount: number, locksRow: boolean): Promise<unknown>;
  isTaken(slot: string): Promise<boolean>;
  insertBooking(slot: string, guest: string): Promise<unknown>;
  close(): Promise<unknown>;
}

function withPg(url: string): Shop {
  const pool = new pg.Pool({ connectionString: url });
  return {
    async deposit(amount, locksRow) {
      const client = await pool.connect();
      try {
        await client.query('BEGIN');
        const { rows } = await client.query(
          `SELECT balance FROM accounts ${locksRow ? 'FOR UPDATE' : ''}`,
        );
        await client.query('UPDATE accounts SET balance = $1', [rows[0].balance + amount]);
        await client.query('COMMIT');
      } finally {
        client.release();
      }
    },
    isTaken: async (slot) =>
      (await pool.query('SELECT FROM bookings WHERE slot = $1', [slot])).rowCount !== 0,
    insertBooking: (slot, guest) =>
      pool.query('INSERT INTO bookings (slot, guest) VALUES ($1, $2)', [slot, guest]),
    close: () => pool.end(),
  };
}

function withPostgresJs(url: string): Shop {
  const sql = postgresJs(url);
  return {
    deposit: (amount, locksRow) =>
      sql.begin(async (tx) => {
        const [account] =
          await tx`SELECT balance FROM accounts ${locksRow ? tx`FOR UPDATE` : tx``}`;
        await tx`UPDATE accounts SET balance = ${account?.['balance'] + amount}`;
      }),
    isTaken: async (slot) => (await sql`SELECT 1 FROM bookings WHERE slot = ${slot}`).length > 0,
    insertBooking: (slot, guest) =>
      sql`INSERT INTO bookings (slot, guest) VALUES (${slot}, ${guest})`,
    close: () => sql.end(),
  };
}

function withDrizzle(url: string): Shop {
  const db = drizzle(url);
  const accounts = pgTable('accounts', {
    id: integer().primaryKey(),
    balance: integer().notNull(),
  });
  const bookings = pgTable('bookings', { id: serial().primaryKey(), slot: text(), guest: text() });
  return {
    deposit: (amount, locksRow) =>
      db.transaction(async (tx) => {
        const query = tx.select().from(accounts);
        const [account] = await (locksRow ? query.for('update') : query);
        await tx.update(accounts).set({ balance: account!.balance + amount });
      }),
    isTaken: async (slot) => (await db.$count(bookings, eq(bookings.slot, slot))) > 0,
    insertBooking: (slot, guest) => db.insert(bookings).values({ slot, guest }),
    close: () => db.$client.end(),
  };
}

export const SHOPS = { pg: withPg, 'postgres.js': withPostgresJs, Drizzle: withDrizzle };
