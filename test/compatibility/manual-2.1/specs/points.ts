// `fakePrisma` with transactions.
import { choice, FakeTable, fakePrisma, inEveryOrder, invariant, reachable, spec } from 'holds';

const prisma = fakePrisma({ user: new FakeTable<{ id: number; points: number }>({ rows: [{ id: 1, points: 0 }] }) });

const reward = (db: Pick<typeof prisma, '$transaction'>, isolationLevel: string) =>
  db.$transaction(async (tx) => {
    const user = await tx.user.findUnique({ where: { id: 1 } });
    await tx.user.update({ where: { id: 1 }, data: { points: (user?.points ?? 0) + 1 } });
  }, { isolationLevel });

const model = inEveryOrder({
  name: 'points',
  parameters: { level: choice('Serializable', 'ReadCommitted') },
  world: { prisma },
  tasks: { ann: ({ prisma }, { level }) => reward(prisma, level), bob: ({ prisma }, { level }) => reward(prisma, level) },
});

export const points = spec(model, {
  about: 'two transactions read before they write',
  properties: [
    invariant('no point is lost', ({ prisma, ann, bob }) => ann.at !== 'done' || bob.at !== 'done' || prisma.user.rows[0]?.points === 2),
    reachable('ann has a conflict', ({ ann }) => ann.at === 'failed'),
    reachable('bob has a conflict', ({ bob }) => bob.at === 'failed'),
  ],
  variants: { 'read-committed': { set: { level: 'ReadCommitted' }, violates: 'no point is lost' } },
});
