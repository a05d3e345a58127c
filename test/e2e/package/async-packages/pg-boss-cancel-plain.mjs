// Without Holds: `cancel` does nothing if `fail` schedules a retry at the same moment, so the job runs again. In either serial
// order, the job ends up cancelled. The race is rare, so this script repeats it until the first hit, and prints nothing without one.
import { setImmediate } from 'node:timers/promises';
import { PgBoss } from 'pg-boss';

const ROUNDS = 10_000;
const url = process.env['DATABASE_URL'] ?? '';
const boss = new PgBoss({ connectionString: url, supervise: false, schedule: false });
await boss.start();
await boss.createQueue('mail');
await boss.deleteAllJobs('mail');

/** Unlike a timer, this can wait for a fraction of a millisecond. @param {number} milliseconds */
async function sleep(milliseconds) {
  const end = performance.now() + milliseconds;
  while (performance.now() < end) await setImmediate();
}

for (let round = 1; round <= ROUNDS; round++) {
  await boss.send('mail');
  const ids = (await boss.fetch('mail')).map(({ id }) => id);
  const cancel = sleep((round % 40) / 10).then(() => boss.cancel('mail', ids));
  await Promise.all([boss.fail('mail', ids), cancel]);
  const [again] = await boss.fetch('mail');
  if (again !== undefined && ids.includes(again.id)) {
    console.log(`In round ${round}, a cancelled job was fetched again.`);
    break;
  }
}
await boss.stop({ graceful: false });
