import { expect, test } from 'vitest';
import { integer, invariant, reachable, spec, vocabulary } from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const { role, protocol, step } = vocabulary<never, 'server'>();
const server = role<{ term: number; votedFor: string | null }>({
  initial: () => ({ term: 0, votedFor: null }),
  // @ts-expect-error The command does not check types.
  durable: ['term', 'voteFor'],
  actions: { vote: ({ term }) => term < 2 && step({ term: term + 1, votedFor: 'self' }) },
});
const model = protocol({
  name: 'misspelt-durable',
  roles: () => ({ server: { count: 1, role: server } }),
});

const voteSpec = spec(model, {
  about: 'a server remembers its vote',
  properties: [
    invariant('a term has a vote', ({ server }) =>
      server.every((me) => me.term === 0 || me.votedFor !== null),
    ),
  ],
});

const KEY = 'unknown-durable-field: server.voteFor';

test.each(['fast', 'reference'])('the %s engine warns of a misspelt field', async (engine) => {
  const { code, text } = await checkCommand(voteSpec, '--strict', '--engine', engine);
  expect(code).toBe(1);
  expect(text).toContain(`[${KEY}] Role server declares voteFor as durable`);
  expect(text).toContain('with 1 warning');
});

test('a field that only a step in one scope sets is known', async () => {
  const voter = (votes: number) =>
    role<{ term: number; vote?: number }>({
      initial: () => ({ term: 0 }),
      durable: ['term', 'vote'],
      actions: { vote: (me) => votes > 0 && step({ ...me, vote: 1 }) },
    });
  const optional = protocol({
    name: 'optional',
    parameters: { votes: integer(0, { from: 0, to: 1 }) },
    roles: ({ votes }) => ({ server: { count: 1, role: voter(votes) } }),
  });
  const idle = spec(optional, {
    about: 'a vote is optional',
    properties: [reachable('a vote', ({ server }) => server.some(({ vote }) => vote === 1))],
  });
  expect((await checkCommand(idle)).text.match(/unknown-durable-field: [\w.]+/g)).toEqual([
    'unknown-durable-field: server.vote',
  ]);
  const { text } = await checkCommand({ ...idle, scopes: { idle: {}, voting: { votes: 1 } } });
  expect(text).toContain('HOLDS');
  expect(text).not.toContain('unknown-durable-field');
});
