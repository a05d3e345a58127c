import { describe, test } from 'vitest';
import '../../../checker/commands/library/vitest.ts';
import { FakeTable, inEveryOrder, invariant, spec } from '../../../checker/index.ts';
import { expectVerdict } from './expect-verdict.ts';
import { testErrors, testHangs, testOtherFailures } from './task-endings.ts';

describe('errors with snapshotted fakes', () => testErrors('snapshotted'));

describe('other failures beside an intended one with snapshotted fakes', () =>
  testOtherFailures('snapshotted'));

describe('hangs and assertions with snapshotted fakes', () => testHangs('snapshotted'));

test.each([
  ['VIOLATED', false],
  ['HOLDS', true],
] as const)(
  'a get-or-create is %s if it recovers from a unique violation: %s',
  async (verdict, recovers) => {
    const where = { email: 'ann@example.com' };
    type Users = FakeTable<{ id: number; email: string }>;
    const login = async ({ users }: { users: Pick<Users, 'findUnique' | 'create'> }) =>
      (await users.findUnique({ where })) ??
      users
        .create({ data: where })
        .catch((error) => (recovers ? users.findUnique({ where }) : Promise.reject(error)));
    const users: Users = new FakeTable({ unique: ['email'] });
    const model = inEveryOrder({
      name: 'login',
      world: { users },
      tasks: { phone: login, laptop: login },
    });
    const properties = [invariant('one user', (state) => Object(state).users.rows.length < 2)];
    await expectVerdict(spec(model, { about: 'a first login', properties }), verdict);
  },
);
