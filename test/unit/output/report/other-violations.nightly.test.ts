import { expect, test } from 'vitest';
import { fencingSpec } from '../../../../specs/fencing.ts';
import { raftSpec } from '../../../../specs/raft.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

test('a report quotes no step of an execution that it does not show', async () => {
  const { text } = await checkCommand(raftSpec, '--variant', 'vote-not-durable');
  expect(text).toContain(
    '"a server keeps its vote until its term ends" also fails, in another execution',
  );
  expect(text).not.toMatch(/candidate → follower|In the last state/);
});

test('a witness that a scope does not reach does not hide the one that --show names', async () => {
  const name = 'the write of a client that was paused is rejected';
  const { text } = await checkCommand(
    fencingSpec,
    '--scope',
    'the holder is paused',
    '--show',
    name,
  );
  expect(text).toContain(`Reached: ${name}`);
});
