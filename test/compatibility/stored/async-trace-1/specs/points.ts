import {
  choice,
  FakeTable,
  fakePrisma,
  inEveryOrder,
  invariant,
  reachable,
  type Spec,
  spec,
} from 'holds';

const prisma = fakePrisma({
  user: new FakeTable<{ id: number; points: number }>({ rows: [{ id: 1, points: 0 }] }),
  badge: new FakeTable<{ id: number; user: number; level: number }>({
    unique: ['user'],
    defaults: { level: 1 },
  }),
});

/** Adds a point in a transaction. */
async function reward(db: Pick<typeof prisma, '$transaction'>, isolationLevel: string) {
  await db.$transaction(
    async (tx) => {
      const user = await tx.user.findUnique({ where: { id: 1 } });
      await tx.user.update({ where: { id: 1 }, data: { points: (user?.points ?? 0) + 1 } });
    },
    { isolationLevel },
  );
}

const points = inEveryOrder({
  name: 'points',
  parameters: { level: choice('Serializable', 'ReadCommitted') },
  world: { prisma },
  tasks: {
    a: ({ prisma }, { level }) => reward(prisma, level),
    b: ({ prisma }, { level }) => reward(prisma, level),
    badges: ({ prisma: { badge } }) =>
      Promise.allSettled([1, 1].map((user) => badge.create({ data: { user } }))).then(() =>
        badge.count({ where: { level: { gte: 1 } } }),
      ),
  },
});

export const pointsSpec: Spec = spec(points, {
  about: 'two transactions that read before they write',
  properties: [
    invariant(
      'no point is lost',
      ({ prisma, a, b }) => a.at !== 'done' || b.at !== 'done' || prisma.user.rows[0]?.points === 2,
    ),
    invariant('one badge', ({ badges }) => badges.at !== 'done' || badges.result === 1),
    reachable(
      'a conflict after the badge',
      ({ b, badges }) => b.at === 'failed' && badges.at === 'done',
    ),
  ],
  normalRun: 'a conflict after the badge',
  variants: { 'read-committed': { set: { level: 'ReadCommitted' }, violates: 'no point is lost' } },
});
