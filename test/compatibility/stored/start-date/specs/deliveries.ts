import { atEnd, inEveryOrder, postgres, type Spec, spec } from 'holds';
import pg from 'pg';

const url = process.env['DATABASE_URL'];
const world = { db: postgres<{ deliveries: object[] }>(url) };
const pool = new pg.Pool({ connectionString: url, allowExitOnIdle: true });
pool.on('error', () => {});

const RECORDED = 'the delivery is recorded';

async function deliver(restsOn: string) {
  const record = `INSERT INTO deliveries SELECT 'parcel' WHERE to_char(now() AT TIME ZONE 'UTC', 'Dy HH24') <> $1`;
  await pool.query(record, [restsOn]);
}

const delivery = inEveryOrder({
  name: 'delivery',
  parameters: { hasBreak: false },
  world,
  tasks: { ann: (_, { hasBreak }) => deliver(hasBreak ? 'Sun 07' : 'never') },
});

export const deliverySpec: Spec = spec(delivery, {
  about: 'a delivery that is lost during one hour of the week',
  faults: { lateStart: 0, slowCall: 0 },
  properties: [atEnd(RECORDED, ({ db }) => db.deliveries.length === 1)],
  variants: { 'weekly-break': { set: { hasBreak: true }, violates: RECORDED } },
});
