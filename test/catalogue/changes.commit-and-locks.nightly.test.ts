// The specs of two-phase commit and fencing must accept correct changes of their models.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import {
  checkIn,
  copyOfCatalogue,
  deleteLemmas,
  HOLDS,
  untested,
  WITH_LEMMAS,
} from './edited-catalogue.ts';

test('a last agent violates no guarantee, but never votes, as one of them assumes', async () => {
  const project = copyOfCatalogue('two-phase-commit-last-agent');
  deleteLemmas(project);
  expect(await checkIn(project, 'two-phase-commit')).toMatchObject(untested('vacuous-property'));
});

test('a last agent, which never prepares, refines transaction commit', async () => {
  const project = copyOfCatalogue('two-phase-commit-last-agent');
  deleteLemmas(project);
  const { properties } = await checkIn(project, 'two-phase-commit', 'three participants');
  expect(properties).toContainEqual(
    expect.objectContaining({ name: 'it does only what transaction commit does', status: 'holds' }),
  );
});

test.each([
  ['two-phase-commit-presumed-abort', 'two-phase-commit'],
  ['two-phase-commit-read-only', 'two-phase-commit'],
  ['fencing-renewal', 'fencing'],
  ['fencing-hand-over', 'fencing'],
])('%s holds without the lemmas', async (patch, spec) => {
  const project = copyOfCatalogue(patch);
  deleteLemmas(project);
  expect(await checkIn(project, spec)).toMatchObject(HOLDS);
});

test.each(['fencing-release', 'fencing-release-without-a-write'])(
  '%s holds with the lemmas',
  async (patch) => {
    expect(await checkIn(copyOfCatalogue(patch), 'fencing')).toMatchObject(HOLDS);
  },
);

test('an end record holds without the one lemma that forbids it', async () => {
  const project = copyOfCatalogue('two-phase-commit-end-record');
  const file = join(project, 'specs/two-phase-commit-lemmas.ts');
  const lemma = /^ {2}stepInvariant\(\n +'the coordinator never changes.*?^ {2}\),$/ms;
  writeFileSync(file, readFileSync(file, 'utf8').replace(lemma, ''));
  expect(await checkIn(project, 'two-phase-commit')).toMatchObject(HOLDS);
});

test('the specs compile without their lemmas', () => {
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
