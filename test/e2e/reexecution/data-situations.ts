// Verdicts that depend on data which is easily lost: in the view of a server, or in its restoration.
import { beforeAll } from 'vitest';
import { invariant, keyDetails, serializable } from '../../../checker/index.ts';
import { each, holds, type Setup, sleep, type View, type ViewProperty, violates } from './setup.ts';

const property: ViewProperty = serializable();
const serial = (world: Record<string, object>, run: Parameters<typeof each>[1]) => ({
  world,
  tasks: each('ann bob', run),
  properties: [property],
  set: { preemptions: 2 },
});

export function statistics({ db, transaction }: Setup): void {
  holds('serializable transactions on different rows, which the planner finds by their index', {
    world: { db },
    tasks: each('ann bob', (_, at) =>
      transaction(async (query) => {
        await query('SET TRANSACTION ISOLATION LEVEL SERIALIZABLE');
        await query('UPDATE accounts SET balance = 1 WHERE id = $1', at + 1);
      }).catch(String),
    ),
    end: ({ db }) => db.accounts.filter(({ balance }) => balance === 1).length === 2,
    set: { preemptions: 1 },
  });
}

export function exactColumns({ db, rows }: Setup): void {
  beforeAll(async () => {
    await rows(`CREATE TABLE wallet AS SELECT 0::numeric AS amount, '[]'::jsonb AS log`);
    return () => rows('DROP TABLE wallet');
  });

  const AMOUNTS = [
    '1234567890123456789',
    '1234567890123456800',
    '12345678901234567.5',
    1e18,
    1 / 3,
  ];
  holds(
    'a large number is a string unless a double has all its digits, and a fraction is a number',
    {
      world: { db },
      tasks: {
        ann: () =>
          rows(
            'INSERT INTO wallet SELECT unnest($1::numeric[])',
            AMOUNTS.with(-1, `0.${'3'.repeat(20)}`),
          ),
      },
      end: ({ db }) => {
        const amounts = Object(db).wallet.map(({ amount }: { amount: unknown }) => amount);
        return AMOUNTS.every((amount) => amounts.includes(amount));
      },
    },
  );

  for (const [start, step] of [
    ['9007199254740992000', '1'],
    ['1', '0.00000000000000000001'],
  ])
    violates(
      property.name,
      `a lost increment of ${start} by ${step}`,
      serial({ db }, async () => {
        const [row] = await rows('SELECT greatest(amount, $1) AS amount FROM wallet', start);
        await rows('UPDATE wallet SET amount = $1::numeric + $2', row?.['amount'], step);
      }),
      'db.wallet has',
    );

  violates(
    property.name,
    'objects in a JSON array, in an order that no serial execution has',
    serial({ db }, async (name) => {
      for (const _ of [1, 2]) await rows('UPDATE wallet SET log = log || $1', { name });
    }),
  );
}

export function exactKeys({ cache, io }: Setup): void {
  beforeAll(async () => {
    await io[0].set('flags', Buffer.of(0x80));
    return () => io[0].del('flags');
  });

  violates(
    property.name,
    'a lost increment of a score',
    serial({ cache }, async (_, at) => {
      await io[at].zadd('board', Number(await io[at].zscore('board', 'team')) + 10, 'team');
    }),
    'cache.board has [{member team, score 10}] instead of [{member team, score 20}]',
  );

  violates(
    property.name,
    'a lost increment of a byte',
    serial({ cache }, async (_, at) => {
      await io[at].set('flags', Buffer.of(Number((await io[at].getBuffer('flags'))?.[0]) + 1));
    }),
    'cache.flags has "\ufffd81" instead of "\ufffd82"',
  );

  violates(
    property.name,
    'two entries of a stream with the same number',
    serial({ cache }, async (_, at) => {
      await io[at].xadd('events', '*', 'number', await io[at].xlen('events'));
    }),
    'cache.events has [{fields {number "0"}',
  );

  holds(
    'entries of a stream and members of a sorted set that are generated',
    serial({ cache }, async (name, at) => {
      await io[at].xadd('events', '*', 'by', name);
      await io[at].zadd('seen', at, String(Math.random()));
    }),
  );

  holds('entries of a stream whose ids share a millisecond only if the tasks overlap', {
    ...serial({ cache }, async (name, at) => {
      await sleep(1000);
      return io[at].xadd('events', '*', 'by', name);
    }),
    end: ({ ann, bob }) => [ann, bob].some(({ result }) => String(result).endsWith('-0')),
  });

  const expiring = serial({ cache }, async (_, at) => {
    await io[at].set('lock', 'taken');
    if ((await io[at].incr('turn')) === 2) return;
    await io[at].expire('lock', 600);
  });
  violates(
    property.name,
    'a time to live that no serial order leaves',
    expiring,
    'cache.lock has an extra value: "a time to live"',
  );
  holds('a time to live of a key that is ignored', {
    ...expiring,
    properties: [serializable({ ignore: ['cache.lock'] })],
  });
  violates('locks expire', 'a lock without a time to live', {
    ...expiring,
    properties: [
      invariant('locks expire', ({ cache }: View) => keyDetails(cache, 'lock')?.expires !== false),
    ],
  });
}
