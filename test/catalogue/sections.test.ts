import { expect, test } from 'vitest';
import type { Spec } from '../../checker/index.ts';
import { specList } from '../../checker/output/report/spec-list.ts';
import { allSpecs } from '../support/all-specs.ts';

/** The subjects of the catalogue that cover textbook protocols. */
const PROTOCOLS = [
  '1. Consensus: Raft',
  '2. Consensus: Paxos',
  '3. Atomic commit and sagas',
  '4. Locks and fencing',
  '5. Leader election',
  '6. Replication and consistency',
  '8. Clocks and ordering',
  '9. Failure models and detection',
  '10. Recovery and resilience',
  '12. Byzantine consensus',
];

test('each subject has a spec with a diagram of a normal execution', () => {
  const drawn = allSpecs.filter(({ normalRun }) => normalRun !== undefined);
  expect(subjectsOf(drawn)).toEqual(expect.arrayContaining(PROTOCOLS));
});

test('every spec belongs to one of the subjects of the catalogue', () => {
  expect(subjectsOf(allSpecs)).toEqual(
    [...PROTOCOLS, '11. Real-world bugs', '7. Transaction isolation'].sort(),
  );
});

test('the list of specs begins with consensus, commit and locks', () => {
  expect(specList(allSpecs).match(/^\S.*/gm)?.slice(0, 4)).toEqual(PROTOCOLS.slice(0, 4));
});

const subjectsOf = (specs: readonly Spec[]) =>
  [...new Set(specs.map(({ section }) => section))].sort();
