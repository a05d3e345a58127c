// Without Holds: `upsert` drops its data if a worker fetches the job that its INSERT conflicted with, before its second UPDATE.
// The race is rare, so this script repeats it until the first hit, and prints nothing without one.
import { PgBoss } from 'pg-boss';

const ROUNDS = 10_000;
const url = process.env['DATABASE_URL'] ?? '';
const boss = new PgBoss({ connectionString: url, supervise: false, schedule: false });
await boss.start();
await boss.createQueue('mail');
await boss.deleteAllJobs('mail');

let isWorking = true;
async function work() {
  while (isWorking) await boss.fetch('mail');
}
const workers = [work(), work()];

for (let round = 1; round <= ROUNDS; round++) {
  const key = `key-${round}`;
  const results = await Promise.all(
    ['ann', 'bob'].map((to) => boss.upsert('mail', { to }, { singletonKey: key })),
  );
  if (results.some(({ updated, inserted }) => updated + inserted === 0)) {
    const { length } = await boss.findJobs('mail', { key });
    console.log(`In round ${round}, an upsert wrote nothing. Jobs with its key: ${length}`);
    break;
  }
}
isWorking = false;
await Promise.all(workers);
await boss.stop({ graceful: false });
