// Any two calls on an active job must end as they would one after the other. `--sweep` tries the other pairs.
import { choice, inEveryOrder, postgres, serializable, spec } from 'holds';
import { PgBoss } from 'pg-boss';

const url = process.env['DATABASE_URL'] ?? '';
const boss = new PgBoss({ connectionString: url, supervise: false, schedule: false });
await boss.start();
await boss.createQueue('mail');
await boss.deleteAllJobs('mail');
await boss.send('mail');
const ids = (await boss.fetch('mail')).map(({ id }) => id);

const call = async (method: 'fail' | 'cancel' | 'complete') =>
  (await boss[method]('mail', ids)).affected;

export const cancel = spec(
  inEveryOrder({
    name: 'pg-boss-cancel',
    parameters: {
      first: choice('fail', 'cancel', 'complete'),
      second: choice('cancel', 'fail', 'complete'),
    },
    world: { db: postgres(url) },
    tasks: { ann: (_, { first }) => call(first), bob: (_, { second }) => call(second) },
  }),
  { about: 'two calls on one active job', properties: [serializable()] },
);
