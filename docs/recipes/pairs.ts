// Any two calls of a library must end as they would one after the other. Here, the library changes an order in PostgreSQL.
// This spec needs the package `pg`, and a database for tests in DATABASE_URL.
import { choice, inEveryOrder, postgres, serializable, spec } from 'holds';
import pg from 'pg';

const url = process.env['DATABASE_URL'];
const pool = new pg.Pool({ connectionString: url });

// Normally you would import the library.
const orders = {
  async pay(id: number) {
    const sql = "update orders set state = 'paid' where id = $1 and state = 'open' returning price";
    const [order] = (await pool.query<{ price: number }>(sql, [id])).rows;
    return order ? `charged ${order.price}` : 'too late';
  },
  async cancel(id: number) {
    const sql = "update orders set state = 'cancelled' where id = $1 and state = 'open'";
    return (await pool.query(sql, [id])).rowCount === 1 ? 'cancelled' : 'too late';
  },
  async discount(id: number) {
    const open = await pool.query("select id from orders where id = $1 and state = 'open'", [id]);
    if (open.rowCount === 0) return 'too late';
    await pool.query('update orders set price = 90 where id = $1', [id]);
    return 'discounted';
  },
};

// Every execution begins with one open order, which both calls use.
async function reset() {
  await pool.query('create table if not exists orders (id int primary key, state text, price int)');
  await pool.query('delete from orders');
  await pool.query("insert into orders values (1, 'open', 100)");
}

const call = choice('pay', 'cancel', 'discount');

export const pairs = spec(
  inEveryOrder({
    name: 'pairs',
    parameters: { a: call, b: call },
    world: { db: postgres(url, { reset }) },
    tasks: { ann: (_, { a }) => orders[a](1), bob: (_, { b }) => orders[b](1) },
  }),
  { about: 'two calls on one order', properties: [serializable()] },
);
