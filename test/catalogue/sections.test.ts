import { expect, test } from 'vitest';
import type { Spec } from '../../checker/index.ts';
import { fitTo } from '../../checker/output/report/fit.ts';
import { specList } from '../../checker/output/report/spec-list.ts';
import { allSpecs } from '../support/all-specs.ts';

/** The subjects of the catalogue that cover textbook protocols. */
const PROTOCOLS = [
  '0. Classics of consensus, commit and locks',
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

const list = fitTo({ isTerminal: true, columns: 80 }, () => specList(allSpecs));

test('the list of specs begins with the four classics, and then their subjects', () => {
  const first = list.match(/(?<=^ {2})\S+/gm)?.slice(0, 4);
  expect(first?.toSorted()).toEqual(['fencing', 'paxos', 'raft', 'two-phase-commit']);
  expect(list.match(/^\S.*/gm)?.slice(0, 5)).toEqual(PROTOCOLS.slice(0, 5));
});

test('the list has every description in full, within 80 columns', () => {
  expect(list.split('\n').filter(({ length }) => length > 80)).toEqual([]);
  const text = list.replaceAll(/\s+/g, ' ');
  for (const { name, about } of allSpecs) expect(text).toContain(`${name} ${about}`);
});

const subjectsOf = (specs: readonly Spec[]) =>
  [...new Set(specs.map(({ section }) => section))].sort();
