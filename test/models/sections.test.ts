import { expect, test } from 'vitest';
import type { Spec } from '../../checker/index.ts';
import { allSpecs } from '../all-specs.ts';

/** The subjects of the catalogue that cover textbook protocols. */
const PROTOCOLS = [
  'Atomic commit and sagas',
  'Clocks and ordering',
  'Consensus: Paxos',
  'Consensus: Raft',
  'Failure models and detection',
  'Leader election',
  'Locks and fencing',
  'Recovery and resilience',
  'Replication and consistency',
];

test('each subject has a spec with a diagram of a normal execution', () => {
  const drawn = allSpecs.filter(({ normalRun }) => normalRun !== undefined);
  expect(subjectsOf(drawn)).toEqual(expect.arrayContaining(PROTOCOLS));
});

test('every spec belongs to one of the subjects of the catalogue', () => {
  expect(subjectsOf(allSpecs)).toEqual(
    [...PROTOCOLS, 'Real-world bugs', 'Transaction isolation'].sort(),
  );
});

const subjectsOf = (specs: readonly Spec[]) =>
  [...new Set(specs.map(({ section }) => section))].sort();
