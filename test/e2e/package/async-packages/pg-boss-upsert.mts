// The types of pg-boss say that an upsert either updates or inserts, "so exactly one of the two counts is non-zero".
import { inEveryOrder, invariant, postgres, reachable, spec } from 'holds';
import { PgBoss } from 'pg-boss';

const url = process.env['DATABASE_URL'] ?? '';
const boss = new PgBoss({ connectionString: url, supervise: false, schedule: false });
await boss.start();
await boss.createQueue('mail');
await boss.deleteAllJobs('mail');

async function upsert(to: string) {
  const { updated, inserted } = await boss.upsert('mail', { to }, { singletonKey: 'key' });
  return updated + inserted;
}

export const upserts = spec(
  inEveryOrder({
    name: 'pg-boss-upsert',
    world: { db: postgres(url) },
    tasks: {
      ann: () => upsert('ann'),
      bob: () => upsert('bob'),
      worker: async () => (await boss.fetch('mail')).length,
    },
  }),
  {
    about: 'two upserts of one key, and a worker',
    properties: [
      invariant('an upsert writes a job', ({ ann, bob }) => ann.result !== 0 && bob.result !== 0),
      reachable('the worker gets a job', ({ worker }) => worker.result === 1),
    ],
  },
);
