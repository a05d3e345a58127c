import { setTimeout as sleep } from 'node:timers/promises';
import { atEnd, inEveryOrder, postgres, type Spec, spec } from 'holds';
import pg from 'pg';

const url = process.env['DATABASE_URL'];
const world = { db: postgres<Record<'bookings' | 'reservations' | 'payments', object[]>>(url) };
const pool = new pg.Pool({ connectionString: url, allowExitOnIdle: true });
pool.on('error', () => {});

const NO_WAITS = { lateStart: 0, slowCall: 0 };
const DEFAULT_WAITS = { lateStart: 1, slowCall: 1 };
const ONE_ROW = 'there is one row';

async function book(guest: string) {
  const { rowCount } = await pool.query('SELECT guest FROM bookings');
  if (rowCount === 0) await pool.query('INSERT INTO bookings (guest) VALUES ($1)', [guest]);
}

const booking = inEveryOrder({
  name: 'booking',
  parameters: { hasRival: false },
  world,
  tasks: { ann: () => book('ann'), bob: async (_, { hasRival }) => hasRival && book('bob') },
});

export const bookingSpec: Spec = spec(booking, {
  about: 'a race on a table whose default reads the clock',
  properties: [atEnd(ONE_ROW, ({ db }) => db.bookings.length === 1)],
  variants: { race: { set: { hasRival: true }, violates: ONE_ROW } },
});

function desk() {
  let last: Promise<unknown> = Promise.resolve();
  async function reserve(guest: string) {
    const valid = 'SELECT guest FROM reservations WHERE expires_at > $1';
    if ((await pool.query(valid, [new Date()])).rowCount !== 0) return;
    const expiry = new Date(Date.now() + 600_000);
    await pool.query('INSERT INTO reservations VALUES ($1, $2)', [guest, expiry]);
  }
  const inTurn = (guest: string) => () => {
    last = last.then(() => reserve(guest));
    return last;
  };
  return { ann: inTurn('ann'), bob: inTurn('bob') };
}

export const reservationSpec: Spec = spec(
  inEveryOrder({ name: 'reservation', world, tasks: { desk } }),
  {
    about: 'a request begins after an expiry that the code has stored',
    faults: NO_WAITS,
    properties: [atEnd(ONE_ROW, ({ db }) => db.reservations.length === 1)],
    variants: { 'late-start': { set: DEFAULT_WAITS, violates: ONE_ROW } },
  },
);

async function pay() {
  for (const key of ['first attempt', 'second attempt']) {
    const inserted = pool.query('INSERT INTO payments VALUES ($1)', [key]);
    if ((await Promise.race([inserted, sleep(5000, 'timeout')])) !== 'timeout') return;
  }
}

export const paymentSpec: Spec = spec(
  inEveryOrder({ name: 'payment', world, tasks: { ann: pay } }),
  {
    about: 'a statement outlasts its timeout, and is retried with a new key',
    faults: NO_WAITS,
    properties: [atEnd(ONE_ROW, ({ db }) => db.payments.length === 1)],
    variants: { 'slow-call': { set: DEFAULT_WAITS, violates: ONE_ROW } },
  },
);
