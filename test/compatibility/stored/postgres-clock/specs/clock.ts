import { atEnd, inEveryOrder, postgres, type Spec, spec } from 'holds';
import pg from 'pg';

interface Tables {
  claims: object[];
  reports: { has_lease: boolean }[];
}

const url = process.env['DATABASE_URL'];
const world = { db: postgres<Tables>(url) };
const pool = new pg.Pool({ connectionString: url, allowExitOnIdle: true });
pool.on('error', () => {});

// Only the server reads the clock. Each spec holds without waits, so the trace of its variant needs one.
const NO_WAITS = { lateStart: 0, slowCall: 0 };

function desk() {
  let last: Promise<unknown> = Promise.resolve();
  const claim = (guest: string) => () => {
    const valid = 'SELECT FROM claims WHERE expires_at > now()';
    last = last.then(() =>
      pool.query(`INSERT INTO claims (guest) SELECT $1 WHERE NOT EXISTS (${valid})`, [guest]),
    );
    return last.then(() => {});
  };
  return { ann: claim('ann'), bob: claim('bob') };
}

const ONE_CLAIM = 'there is one claim';

export const claimSpec: Spec = spec(inEveryOrder({ name: 'claim', world, tasks: { desk } }), {
  about: 'a request begins after an expiry that a default has stored',
  faults: NO_WAITS,
  properties: [atEnd(ONE_CLAIM, ({ db }) => db.claims.length === 1)],
  variants: { 'late-start': { set: { lateStart: 1 }, violates: ONE_CLAIM } },
});

async function report() {
  await pool.query("INSERT INTO leases VALUES ('ann', now() + interval '1 minute')");
  await pool.query('INSERT INTO reports SELECT holder, expires_at > now() FROM leases');
}

const HAS_LEASE = 'each report has a lease';

export const reportSpec: Spec = spec(
  inEveryOrder({ name: 'report', world, tasks: { ann: report } }),
  {
    about: 'a statement runs after the lease of its task has expired',
    faults: NO_WAITS,
    properties: [atEnd(HAS_LEASE, ({ db }) => db.reports.every((row) => row.has_lease))],
    variants: { 'slow-call': { set: { slowCall: 1 }, violates: HAS_LEASE } },
  },
);

async function isInMaintenance() {
  const sql = "SELECT WHERE extract(minute FROM now() AT TIME ZONE 'UTC') = 38";
  return (await pool.query(sql)).rowCount === 1;
}

const IS_SERVED = 'the request is served';

export const maintenanceSpec: Spec = spec(
  inEveryOrder({ name: 'maintenance', world, tasks: { ann: isInMaintenance } }),
  {
    about: 'a request begins in one minute of the hour',
    faults: NO_WAITS,
    properties: [atEnd(IS_SERVED, ({ ann }) => ann.result === false)],
    variants: { date: { set: { lateStart: 1 }, violates: IS_SERVED } },
  },
);
