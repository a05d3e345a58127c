import { List, Map, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import type { ProcessId } from '../../checker/index.ts';
import { Ballot, ballotAfter, firstBallot, highest, Proposal } from '../../models/ballots.ts';
import { Acceptor, Learner, Proposer, paxos } from '../../models/paxos.ts';
import { processesOf } from './processes.ts';

const { all, act, receive } = processesOf(paxos);
const proposers = all('proposer');
const acceptors = all('acceptor');
const [p1, p2] = proposers as [ProcessId, ProcessId];
const [a1, a2, a3] = acceptors as [ProcessId, ProcessId, ProcessId];
const [learner] = all('learner') as [ProcessId];

const proposal = (ballot: number, value: string) => Proposal({ ballot: Ballot.at(ballot), value });
const prepare = (ballot: number) => ({ kind: 'prepare', ballot: Ballot.at(ballot) });
const promise = (ballot: number, accepted: Proposal | null) => ({
  kind: 'promise',
  ballot: Ballot.at(ballot),
  accepted,
});
const accept = (ballot: number, value: string) => ({
  kind: 'accept',
  proposal: proposal(ballot, value),
});
const accepted = (ballot: number, value: string) => ({
  kind: 'accepted',
  proposal: proposal(ballot, value),
});
const refused = (ballot: number) => ({ kind: 'refused', ballot: Ballot.at(ballot) });

/** The first proposer, in ballot 5. */
const proposer = (fields: Partial<Proposer>) =>
  Proposer({ wish: 'X', ballot: Ballot.at(5), nextBallot: Ballot.at(7), ...fields });

test('proposers choose their numbers from disjoint sets (2.5)', () => {
  const first = proposers.map((self) => firstBallot(self, proposers));
  const second = first.map((ballot) => ballotAfter(ballot, proposers));
  expect([...first, ...second]).toEqual([1, 2, 3, 4].map(Ballot.at));
});

test('the highest proposal does not depend on the order, even if a ballot has two values', () => {
  const proposals = List([
    Proposal({ ballot: Ballot.at(1), value: 'a' }),
    Proposal({ ballot: Ballot.at(2), value: 'b' }),
    Proposal({ ballot: Ballot.at(2), value: 'c' }),
  ]);
  expect(highest(proposals)?.value).toBe('b');
  expect(highest(proposals.reverse())?.value).toBe('b');
});

describe('phase 1 (2.2)', () => {
  test.each(['prepare', 'abandon'])('a) a proposer sends prepare requests: %s', (action) => {
    const before = proposer({
      phase: action === 'prepare' ? 'refused' : 'accepting',
      proposed: 'X',
    });
    expect(act(p1, action, before)).toEqual([
      {
        next: Proposer({
          phase: 'preparing',
          wish: 'X',
          ballot: Ballot.at(7),
          nextBallot: Ballot.at(9),
        }),
        sends: acceptors.map((to) => ({ to, message: prepare(7) })),
      },
    ]);
  });

  test('b) an acceptor promises, and reports the value that it has accepted, or refuses', () => {
    const before = Acceptor({ promised: Ballot.at(2), accepted: proposal(2, 'Y') });
    expect(receive(a1, before, p1, prepare(3))).toEqual({
      next: before.set('promised', Ballot.at(3)),
      sends: [{ to: p1, message: promise(3, proposal(2, 'Y')) }],
    });
    expect(receive(a1, before, p1, prepare(1))).toEqual({
      next: before,
      sends: [{ to: p1, message: refused(1) }],
    });
  });
});

describe('phase 2 (2.2)', () => {
  test.each([
    { told: [null, null], value: 'X' },
    { told: [null, proposal(1, 'Z')], value: 'Z' },
    { told: [proposal(4, 'V'), proposal(1, 'Z')], value: 'V' },
    { told: [proposal(1, 'Z'), proposal(4, 'V')], value: 'V' },
  ])('a) a majority has promised: a proposer asks to accept $value', ({ told, value }) => {
    const [first = null, second = null] = told;
    const one = proposer({ phase: 'preparing', promises: Map([[a1, first]]) });
    expect(receive(p1, one, a2, promise(5, second))).toEqual({
      next: proposer({ phase: 'accepting', proposed: value }),
      sends: acceptors.map((to) => ({ to, message: accept(5, value) })),
    });
    expect(receive(p1, one, a1, promise(5, first))).toEqual({ next: one, sends: [] });
  });

  test('b) an acceptor accepts, and tells the learners, or refuses', () => {
    const before = Acceptor({ promised: Ballot.at(2), accepted: proposal(1, 'X') });
    for (const ballot of [2, 4]) {
      expect(receive(a1, before, p2, accept(ballot, 'Y'))).toEqual({
        next: Acceptor({ promised: Ballot.at(ballot), accepted: proposal(ballot, 'Y') }),
        sends: [{ to: learner, message: accepted(ballot, 'Y') }],
      });
    }
    expect(receive(a1, before, p1, accept(1, 'X'))).toEqual({
      next: before,
      sends: [{ to: p1, message: refused(1) }],
    });
  });
});

test('a learner learns a value that a majority has accepted in one ballot (2.3)', () => {
  const votes = Map([
    [a1, Set([proposal(1, 'X')])],
    [a2, Set([proposal(2, 'X')])],
  ]);
  const after = (from: ProcessId, ballot: number) =>
    receive(learner, Learner({ votes }), from, accepted(ballot, 'X'))?.next;
  expect(after(a3, 3)).toMatchObject({ learned: null });
  expect(after(a3, 2)).toEqual(Learner({ learned: 'X' }));
});
