import { List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import type { ProcessId } from '../../checker/index.ts';
import { Ballot, Proposal } from '../../models/ballots.ts';
import { Leader, multiPaxos, NO_OP, Replica, Slot } from '../../models/multi-paxos.ts';
import { processesOf } from './processes.ts';

const { all, act, receive } = processesOf(multiPaxos);
const [, l2] = all('leader') as [ProcessId, ProcessId];
const acceptors = all('acceptor');
const [a1, a2] = acceptors as [ProcessId, ProcessId];
const [replica] = all('replica') as [ProcessId];

const proposal = (ballot: number, value: string) => Proposal({ ballot: Ballot.at(ballot), value });
const accept = (instance: number, value: string) => ({
  kind: 'accept',
  instance,
  proposal: proposal(4, value),
});

/** The second leader, in ballot 4. */
const leader = (fields: Partial<Leader>) =>
  Leader({ phase: 'leading', ballot: Ballot.at(4), nextBallot: Ballot.at(6), ...fields });

test('a new leader finishes the proposals of earlier leaders, and fills gaps', () => {
  const told = Map([
    [2, proposal(1, 'X2')],
    [4, proposal(3, 'X4')],
  ]);
  const promise = {
    kind: 'promise',
    ballot: Ballot.at(4),
    accepted: Map([[2, proposal(2, 'Y2')]]),
  };
  const preparing = leader({ phase: 'preparing', promises: Map([[a1, told]]) });
  const slots = Map([
    [1, Slot({ value: NO_OP })],
    [2, Slot({ value: 'Y2' })],
    [3, Slot({ value: NO_OP })],
    [4, Slot({ value: 'X4' })],
  ]);
  const leading = leader({ slots });
  expect(receive(l2, preparing, a2, promise)).toEqual({ next: leading, sends: [] });
  expect(act(l2, 'complete', leading).map(({ sends }) => sends)).toEqual(
    [accept(1, NO_OP), accept(2, 'Y2'), accept(3, NO_OP), accept(4, 'X4')].map((message) =>
      acceptors.map((to) => ({ to, message })),
    ),
  );
});

test('a leader takes the next command before the last one is chosen', () => {
  const one = Slot({ value: 'Y1', stage: 'proposed', votes: Set([a1]) });
  const two = Slot({ value: 'Y2', stage: 'proposed' });
  expect(act(l2, 'request', leader({ slots: Map([[1, one]]) }))).toEqual([
    {
      next: leader({
        slots: Map([
          [1, one],
          [2, two],
        ]),
      }),
      sends: acceptors.map((to) => ({ to, message: accept(2, 'Y2') })),
    },
  ]);
});

test('a replica applies commands in order, and after a gap is closed the commands behind it', () => {
  const told = (before: unknown, instance: number, value: string) =>
    receive(replica, before, l2, { kind: 'chosen', instance, value })?.next;
  const second = told(Replica(), 2, 'X2');
  expect(second).toMatchObject({ applied: List() });
  const both = told(second, 1, 'X1');
  expect(both).toMatchObject({ applied: List(['X1', 'X2']) });
  expect(told(both, 2, 'X2')).toEqual(both);
});
