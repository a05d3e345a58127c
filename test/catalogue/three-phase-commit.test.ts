import { Map } from 'immutable';
import { expect, test } from 'vitest';
import {
  type Participant,
  type Standing,
  threePhaseCommit,
} from '../../models/three-phase-commit.ts';
import { processOf } from './processes.ts';

const { expire, id } = processOf(threePhaseCommit, 'participant-1');
const [self, two, three] = [id('participant-1'), id('participant-2'), id('participant-3')];

/** The decision of a backup that knows the states of all participants, its own first. */
const goOn = (...standings: readonly Standing[]) => {
  const asking: Participant = {
    standing: standings[0] ?? 'uncertain',
    backup: 'asks',
    heard: Map(standings.map((standing, at) => [[self, two, three][at] ?? self, standing])),
    toTell: Map(),
  };
  return expire('wait', asking).map(({ next }) => next);
};
const ending = (standing: Standing, order: string) => [
  { standing, backup: 'no', heard: Map(), toTell: Map([two, three].map((one) => [one, order])) },
];

test.each<Standing[][]>([
  [['uncertain', 'uncertain', 'uncertain']],
  [['uncertain', 'working']],
  [['uncertain', 'aborted']],
])('a backup that hears of %j aborts', (standings) => {
  expect(goOn(...standings)).toEqual(ending('aborted', 'doAbort'));
});

test.each<Standing[][]>([
  [['uncertain', 'committed']],
  [['preCommitted', 'committed']],
  // No participant is uncertain.
  [['preCommitted', 'preCommitted']],
])('a backup that hears of %j commits', (standings) => {
  expect(goOn(...standings)).toEqual(ending('committed', 'doCommit'));
});

test('a backup that learns of a preCommit first prepares the uncertain participants', () => {
  expect(goOn('uncertain', 'preCommitted', 'uncertain')).toEqual([
    {
      standing: 'preCommitted',
      backup: 'prepares',
      heard: Map(),
      toTell: Map([[three, 'preCommit']]),
    },
  ]);
});
