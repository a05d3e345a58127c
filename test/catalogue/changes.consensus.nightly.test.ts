// The specs of Raft and Paxos must accept correct changes of their models.
import { expect, test } from 'vitest';
import { started } from '../unit/commands/cli/started.ts';
import { checkIn, copyOfCatalogue, deleteLemmas, HOLDS, untested } from './edited-catalogue.ts';

test('raft-separate-commit holds with the lemmas', async () => {
  expect(await checkIn(copyOfCatalogue('raft-separate-commit'), 'raft')).toMatchObject(HOLDS);
});

test('raft-no-op violates no lemma, but hides the planted bug of figure 8', async () => {
  const checked = await checkIn(copyOfCatalogue('raft-no-op'), 'raft');
  expect(checked).toMatchObject(untested('variant-not-caught'));
});

test.each([
  ['raft-fast-backtracking', 'raft'],
  ['paxos-skipped-ballots', 'paxos'],
  ['reads-stored-commit-index', 'raft-reads'],
])('%s holds without the lemmas', async (patch, spec) => {
  const project = copyOfCatalogue(patch);
  deleteLemmas(project);
  expect(await checkIn(project, spec)).toMatchObject(HOLDS);
});

test('a stored commit index breaks only a lemma of raft-reads', async () => {
  const { violated } = await checkIn(copyOfCatalogue('reads-stored-commit-index'), 'raft-reads');
  expect(violated).toEqual(['a leader never counts fewer entries as replicated than before']);
});

test('if a proposer is stuck without its timeout, the report says that the spec leaves it out', async () => {
  const project = copyOfCatalogue('paxos-accept-to-promisers');
  const { code, out } = await started(['paxos-progress', '--workers=1'], 'check', {}, project);
  expect(out).toContain('The spec leaves out the action abandon.');
  expect(code).toBe(1);
});
