// A spec must accept correct changes of its model, and reject mistakes. `changes.nightly.test.ts` has the slower checks.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { started } from '../unit/commands/cli/started.ts';
import { checkIn, copyOfCatalogue, deleteLemmas, WITH_LEMMAS } from './edited-catalogue.ts';

test.each([
  [
    'lost-acknowledgement',
    'two-phase-commit-progress',
    'the coordinator gets every acknowledgement that it awaits',
  ],
  [
    'silent-empty-replica',
    'observed-remove-set-progress',
    'in the end all replicas have the same elements',
  ],
  ['raft-vote-not-saved', 'raft', 'a server keeps its vote until its term ends'],
  [
    'two-phase-commit-decision-not-saved',
    'two-phase-commit',
    'the coordinator never changes its decision',
  ],
])('the mistake %s fails %s', async (patch, spec, property) => {
  expect(await checkIn(copyOfCatalogue(patch), spec)).toMatchObject({
    code: 1,
    violated: [property],
  });
});

// The other scopes of these specs pass each of these mistakes.
test.each([
  ['fenced-update-second-answer', 'fenced-update', 'the stock only falls, by one at a time'],
  ['ring-election-copied-list', 'ring-election', 'all know the same leader, the highest node'],
])('the mistake %s fails %s under any network', async (patch, spec, property) => {
  expect(await checkIn(copyOfCatalogue(patch), spec)).toMatchObject({
    code: 1,
    scope: 'any network',
    violated: [property],
  });
});

test('the rule about majorities covers the commit with which a leader steps down', async () => {
  const project = copyOfCatalogue('membership-removed-leader-counts-itself');
  expect(await checkIn(project, 'raft-one-server', 'two servers leave')).toMatchObject({
    code: 1,
    violated: ['a leader commits an entry of its own term, which majorities have'],
  });
});

test('releasing the lock breaks no property', async () => {
  const project = copyOfCatalogue('fencing-release');
  expect(await checkIn(project, 'fencing', 'a client is paused')).toMatchObject({
    code: 0,
    outcome: 'holds',
  });
});

test('a release that frees any holder violates Exclusive grants, without the lemmas', async () => {
  const project = copyOfCatalogue('fencing-release-frees-any-holder');
  deleteLemmas(project);
  expect(await checkIn(project, 'fencing')).toMatchObject({
    code: 1,
    violated: ['the lock is only granted when it is free'],
  });
});

test('an end record breaks a lemma, but no guarantee', { tags: ['full'] }, async () => {
  const project = copyOfCatalogue('two-phase-commit-end-record');
  const check = () => checkIn(project, 'two-phase-commit', 'each fault once');
  expect((await check()).violated).toEqual(['the coordinator never changes its decision']);
  deleteLemmas(project);
  expect(await check()).toMatchObject({ code: 0, outcome: 'holds' });
});

test('a last agent, which never prepares, refines transaction commit', async () => {
  const project = copyOfCatalogue('two-phase-commit-last-agent');
  deleteLemmas(project);
  const { properties } = await checkIn(project, 'two-phase-commit', 'three participants');
  expect(properties).toContainEqual(
    expect.objectContaining({ name: 'it does only what transaction commit does', status: 'holds' }),
  );
});

test('if a proposer is stuck without its timeout, the report says that the spec leaves it out', {
  tags: ['full'],
}, async () => {
  const project = copyOfCatalogue('paxos-accept-to-promisers');
  const { code, out } = await started(['paxos-progress', '--workers=1'], 'check', {}, project);
  expect(out).toContain('The spec leaves out the action abandon.');
  expect(code).toBe(1);
});

test('the example of the manual is that release', () => {
  const page = readFileSync('docs/how-to/changing-a-model-of-the-catalogue.md', 'utf8');
  const patch = readFileSync('test/catalogue/changes/fencing-release.patch', 'utf8');
  const changedLines = /^[+-] .*/gm;
  const [block = ''] = /^```patch$.*?^```$/ms.exec(page) ?? [];
  expect(block.match(changedLines)).toEqual(patch.match(changedLines));
});

test('the specs compile without their lemmas', { tags: ['full'], timeout: 120_000 }, () => {
  const project = copyOfCatalogue();
  deleteLemmas(project);
  const files = WITH_LEMMAS.map((name) => `specs/${name}.ts`);
  for (const file of files)
    expect(readFileSync(join(project, file), 'utf8')).not.toMatch(/lemmas\b.*[,;]$|lemmaVariants/m);
  const config = { extends: resolve('tsconfig.json'), include: files };
  writeFileSync(join(project, 'tsconfig.json'), JSON.stringify(config));
  const compile = () =>
    execFileSync(resolve('node_modules/.bin/tsc'), ['--checkers', '1'], {
      cwd: project,
      encoding: 'utf8',
    });
  expect(compile()).toBe('');
});
