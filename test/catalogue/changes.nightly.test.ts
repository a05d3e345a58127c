// Correct changes that real implementations make, each checked in all default scopes of its spec.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkIn, copyOfCatalogue, deleteLemmas } from './edited-catalogue.ts';

const HOLDS = { code: 0, outcome: 'holds' };

test.each(['raft-no-op', 'raft-separate-commit'])('%s holds with the lemmas', async (patch) => {
  expect(await checkIn(copyOfCatalogue(patch), 'raft')).toMatchObject(HOLDS);
});

test.each([
  ['raft-fast-backtracking', 'raft'],
  ['paxos-skipped-ballots', 'paxos'],
  ['two-phase-commit-presumed-abort', 'two-phase-commit'],
  ['two-phase-commit-read-only', 'two-phase-commit'],
  ['two-phase-commit-last-agent', 'two-phase-commit'],
  ['fencing-renewal', 'fencing'],
  ['fencing-hand-over', 'fencing'],
])('%s holds without the lemmas', async (patch, spec) => {
  const project = copyOfCatalogue(patch);
  deleteLemmas(project);
  expect(await checkIn(project, spec)).toMatchObject(HOLDS);
});

test('releasing the lock holds without the one lemma that forbids it', async () => {
  const project = copyOfCatalogue('fencing-release');
  const file = join(project, 'specs/fencing-lemmas.ts');
  const lemma = /^ {2}stepInvariant\(\n +'a holder loses the lock only.*?^ {2}\),$/ms;
  writeFileSync(file, readFileSync(file, 'utf8').replace(lemma, ''));
  expect(await checkIn(project, 'fencing')).toMatchObject(HOLDS);
});

test('a leader that never gets past an inherited entry fails raft-progress', async () => {
  const { code, outcome } = await checkIn(copyOfCatalogue('commit-loop'), 'raft-progress');
  expect({ code, outcome }).toEqual({ code: 1, outcome: 'violated' });
});
