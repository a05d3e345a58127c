import { Map } from 'immutable';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'vote'; yes: boolean },
  'voter' | 'coordinator'
>();
const voter = role<null>({
  initial: () => [true, false].map((yes) => step(null, send('coordinator', { kind: 'vote', yes }))),
});
const coordinator = role<{ votes: Map<unknown, string>; committed: boolean }>({
  initial: () => ({ votes: Map(), committed: false }),
  on: {
    vote: ({ votes }, { from, yes }) =>
      step({ votes: votes.set(from, yes ? 'yes' : 'no'), committed: yes }),
  },
});
const roles = () => ({
  voter: { count: 2, role: voter },
  coordinator: { count: 1, role: coordinator },
});

const lastVote = (list: (votes: Map<unknown, string>) => readonly unknown[]) =>
  spec(protocol({ name: 'last-vote', roles }), {
    about: 'the coordinator follows the last vote',
    properties: [
      invariant(
        'no commit after a no',
        each('coordinator', ({ votes, committed }) => !committed || !list(votes).includes('no')),
      ),
    ],
  });

test.each<[string, (votes: object) => readonly unknown[]]>([
  ['Object.values', (votes) => Object.values(votes)],
  ['Object.keys', (votes) => Object.keys(votes)],
  ['a spread', (votes) => Object.values({ ...votes })],
])('%s of a Map is rejected', async (_, list) => {
  await expect(check(lastVote(list))).rejects.toThrow(
    /"no commit after a no".* reads the internal fields of a Map/,
  );
});

test('its own methods find the bug, even if the Map is frozen first', async () => {
  const { verdict } = await check(lastVote((votes) => [...Object.freeze(votes).values()]));
  expect(verdict).toBe('VIOLATED');
});
