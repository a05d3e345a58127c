import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const { role, protocol, step } = vocabulary<never, 'server'>();
const server = role<{ term: number; votedFor: string | null }>({
  initial: () => ({ term: 0, votedFor: null }),
  durable: ['term', 'votedFor'],
  actions: { vote: ({ term }) => term < 2 && step({ term: term + 1, votedFor: 'self' }) },
});
const model = protocol({ name: 'votes', roles: () => ({ server: { count: 1, role: server } }) });

const voteSpec = spec(model, {
  about: 'a server remembers its vote',
  faults: { crash: 1, tornWrite: 1 },
  // @ts-expect-error The command does not check types.
  writeOrder: { server: ['voteFor', 'term'] },
  properties: [
    invariant('a term has a vote', ({ server }) =>
      server.every((me) => me.term === 0 || me.votedFor !== null),
    ),
  ],
});

test('the error about writeOrder names the file and the line of the spec', async () => {
  const file = 'test/unit/language/spec/write-order.test.ts';
  const lines = readFileSync(file, 'utf8').split('\n');
  const { code, err } = await checkCommand(voteSpec);
  expect(code).toBe(2);
  expect(err).toContain('writeOrder.server: There is no durable field named "voteFor"');
  expect(err).toContain(
    `\n  at ${file}:${1 + lines.findIndex((line) => line.startsWith('const voteSpec'))}\n`,
  );
});
