import { Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  adversary,
  eachPair,
  invariant,
  type ProcessId,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { jsonOf } from './report.ts';

const VALUES = ['X', 'Y'];
type Vote = { round: number; value: string };
type Report = { kind: 'viewChange'; round: number; voted: Vote | null };
type Message = (Vote & { kind: 'proposal' | 'vote' | 'decision' }) | Report;
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'replica' | 'adversary'>();

const inRoundZero = (kind: 'proposal' | 'vote') =>
  VALUES.map((value): Message => ({ kind, round: 0, value }));

const replica = role<{ round: number; voted: Vote | null; decided: string | null }>({
  initial: () => ({ round: 0, voted: null, decided: null }),
  actions: {
    timeout: (me) =>
      me.round === 0 &&
      step(
        { ...me, round: 1 },
        send('adversary', { kind: 'viewChange', round: 1, voted: me.voted }),
      ),
  },
  on: {
    proposal: (me, { round, value }) =>
      round === me.round &&
      round !== me.voted?.round &&
      step({ ...me, voted: { round, value } }, send('adversary', { kind: 'vote', round, value })),
    decision: (me, { value }) => me.decided === null && step({ ...me, decided: value }),
  },
});

/** A view change that is safe only if a decision needs all four votes. @param hasTwo whether two reports oppose a value */
function viewChange(quorum: number, hasSame: boolean, hasTwo: (opposing: Report[]) => boolean) {
  const traitor = adversary<Message>({
    traitors: 1,
    invents: () => [
      ...inRoundZero('proposal'),
      ...[null, ...VALUES.map((value) => ({ round: 0, value }))].map(
        (voted): Message => ({ kind: 'viewChange', round: 1, voted }),
      ),
    ],
    certificates: {
      decision: {
        of: 'vote',
        quorum,
        justifies: (...votes) => [{ ...votes[0], kind: 'decision' }],
      },
      'new view': {
        of: 'viewChange',
        quorum: 3,
        ...(hasSame && { same: ['round'] }),
        justifies: (...reports) =>
          VALUES.filter(
            (value) => !hasTwo(reports.filter(({ voted }) => voted && voted.value !== value)),
          ).map((value) => ({ kind: 'proposal', round: 1, value })),
      },
    },
  });
  const roles = () => ({
    replica: { count: 3, symmetric: true, role: replica },
    adversary: traitor,
  });
  return spec(protocol({ name: 'view-change', roles }), {
    about: 'a view change',
    network: 'any',
    properties: [
      invariant(
        'agreement',
        eachPair('replica', (a, b) => !a.decided || !b.decided || a.decided === b.decided),
      ),
    ],
  });
}

test('forgetting same hides a violation, but gets a warning', async () => {
  const hasTwo = ({ length }: Report[]) => length >= 2;
  expect(await jsonOf(viewChange(3, true, hasTwo))).toMatchObject({ verdict: 'VIOLATED' });
  expect(await jsonOf(viewChange(3, false, hasTwo))).toMatchObject({
    warnings: ['certificate-without-same: new view'],
  });
});

test('equal messages of different signers are different objects', async () => {
  const subject = viewChange(4, true, (all) => all.some((a) => all.some((b) => a !== b)));
  expect(await jsonOf(subject)).toMatchObject({ verdict: 'HOLDS', warnings: [] });
});

const counting = role<{ voted: string | null; voters: Set<ProcessId> }>({
  initial: () => ({ voted: null, voters: Set() }),
  on: {
    proposal: (me, { value }, { self, peers }) =>
      me.voted === null &&
      step(
        { voted: value, voters: Set([self]) },
        sendAll(peers, { kind: 'vote', round: 0, value }),
      ),
    vote: (me, { from, value }) =>
      value === me.voted && step({ ...me, voters: me.voters.add(from) }),
  },
});

test.each([
  [1, []],
  [2, ['traitors-count-once: replica vote']],
])(
  'with traitors: %i, a replica that counts senders gets the warnings %j',
  async (traitors, warnings) => {
    const invents = () => [...inRoundZero('proposal'), ...inRoundZero('vote')];
    const roles = () => ({
      replica: { count: 2, role: counting },
      adversary: adversary<Message>({ traitors, invents, certificates: {} }),
    });
    const subject = spec(protocol({ name: 'counting', roles }), {
      about: 'three votes decide',
      network: 'any',
      properties: [
        invariant(
          'agreement',
          eachPair(
            'replica',
            (a, b) => a.voters.size < 3 || b.voters.size < 3 || a.voted === b.voted,
          ),
        ),
      ],
    });
    expect(await jsonOf(subject)).toMatchObject({
      verdict: warnings.length > 0 ? 'UNTESTED' : 'HOLDS',
      warnings,
    });
  },
);
