import { expect, test } from 'vitest';
import { raftSpec } from '../../../specs/raft.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

test('a report quotes no step of an execution that it does not show', async () => {
  const { text } = await checkCommand(raftSpec, '--variant', 'vote-not-durable');
  expect(text).toContain(
    '"a server keeps its vote until its term ends" also fails, in another execution',
  );
  expect(text).not.toMatch(/candidate → follower|In the last state/);
});
