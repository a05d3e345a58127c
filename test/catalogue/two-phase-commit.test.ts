import { Set } from 'immutable';
import { expect, test } from 'vitest';
import { type Coordinator, type Standing, twoPhaseCommit } from '../../models/two-phase-commit.ts';
import { processOf } from './processes.ts';

const coordinator = processOf(twoPhaseCommit, 'coordinator');
const participant = processOf(twoPhaseCommit, 'participant-1');
const [one, other] = [coordinator.id('participant-1'), coordinator.id('participant-2')];

const all = (kind: string) => [`${kind} → participant-1`, `${kind} → participant-2`];
const voting: Coordinator = { decision: null, awaited: Set([one, other]) };
const committed: Coordinator = { decision: 'commit', awaited: Set([one, other]) };
const aborted: Coordinator = { decision: 'abort', awaited: Set([one, other]) };

test('the coordinator decides to commit when the last has voted yes', () => {
  const half = { ...voting, awaited: Set([other]) };
  const yes = { kind: 'voteYes' };
  expect(coordinator.receive(voting, yes, 'participant-1')).toEqual([{ next: half, sends: [] }]);
  expect(coordinator.receive(half, yes, 'participant-1')).toEqual([{ next: half, sends: [] }]);
  expect(coordinator.receive(half, yes, 'participant-2')).toEqual([
    { next: committed, sends: all('commit') },
  ]);
});

test('the coordinator aborts on a no, after a timeout, and when it restarts undecided', () => {
  const aborting = [{ next: aborted, sends: all('abort') }];
  expect(coordinator.receive(voting, { kind: 'voteNo' }, 'participant-1')).toEqual(aborting);
  expect(coordinator.act('timeout', voting)).toEqual(aborting);
  expect(coordinator.recover(voting)).toEqual(aborting);
  expect(coordinator.recover(committed)).toEqual([{ next: committed, sends: all('commit') }]);
});

test('a participant in doubt gets the decision once there is one', () => {
  const prepared = { standing: 'prepared' };
  expect(participant.act('inquire', prepared)).toEqual([
    { next: prepared, sends: ['inquire → coordinator'] },
  ]);
  const asked = (before: Coordinator) =>
    coordinator.receive(before, { kind: 'inquire' }, 'participant-1').map(({ sends }) => sends);
  expect(asked(committed)).toEqual([['commit → participant-1']]);
  expect(asked(voting)).toEqual([]);
});

test('a participant votes yes or no, and then follows the decision', () => {
  const told = (standing: Standing, kind: string) =>
    participant.receive({ standing }, { kind }, 'coordinator');
  expect(told('working', 'prepare')).toEqual([
    { next: { standing: 'prepared' }, sends: ['voteYes → coordinator'] },
    { next: { standing: 'aborted' }, sends: ['voteNo → coordinator'] },
  ]);
  expect(participant.act('abortAlone', { standing: 'prepared' })).toEqual([]);
  expect(told('prepared', 'commit')).toEqual([
    { next: { standing: 'committed' }, sends: ['ack → coordinator'] },
  ]);
});
