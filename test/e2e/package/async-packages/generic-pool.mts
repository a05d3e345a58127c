// `drain` and then `clear` is the documented way to shut a pool down, so no connection may be open afterwards.
import { createPool } from 'generic-pool';
import { inEveryOrder, invariant, reachable, spec } from 'holds';

class Database {
  open = 0;

  async connect() {
    this.open++;
    return {};
  }

  async ping() {
    return true;
  }

  async close() {
    this.open--;
  }
}

function server({ db }: { db: Omit<Database, 'open'> }) {
  const pool = createPool(
    { create: () => db.connect(), validate: () => db.ping(), destroy: () => db.close() },
    // A timer of 1 ms races with the responses.
    { max: 1, testOnBorrow: true, acquireTimeoutMillis: 1 },
  );
  return {
    request: () => pool.use(async () => 'served').catch(() => 'rejected'),
    shutDown: () => pool.drain().then(() => pool.clear()),
  };
}

export const genericPool = spec(
  inEveryOrder({ name: 'generic-pool', world: { db: new Database() }, tasks: { server } }),
  {
    about: 'a request times out during a shutdown',
    properties: [
      invariant(
        'the shutdown closes every connection',
        ({ db, server }) => server.shutDown?.at !== 'done' || db.open === 0,
      ),
      reachable('the request is served', ({ server }) => server.request?.result === 'served'),
    ],
  },
);
