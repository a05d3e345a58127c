// Without Holds: if a request times out while its resource is being validated, `drain` and `clear` never destroy that resource.
import { setTimeout as sleep } from 'node:timers/promises';
import { createPool } from 'generic-pool';

let open = 0;
const pool = createPool(
  {
    create: async () => ({ id: ++open }),
    validate: () => sleep(200, true),
    destroy: async () => void open--,
  },
  { max: 1, testOnBorrow: true, acquireTimeoutMillis: 20 },
);

const request = pool.use(async () => 'served').catch(() => 'rejected');
await pool.drain();
await pool.clear();
console.log(`The request was ${await request}.`);
// By then, the pool has nothing left to do.
process.on('exit', () => console.log(`Resources that were never destroyed: ${open}`));
