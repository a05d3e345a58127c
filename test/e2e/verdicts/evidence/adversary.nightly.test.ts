import { expect, test } from 'vitest';
import { adversary, eachPair, invariant, spec, vocabulary } from '../../../../checker/index.ts';
import { jsonOf } from './report.ts';

const VALUES = ['X', 'Y'];
type Vote = { round: number; value: string };
type Report = { kind: 'viewChange'; round: number; voted: Vote | null };
type Message = (Vote & { kind: 'proposal' | 'vote' | 'decision' }) | Report;
const { role, protocol, step, send } = vocabulary<Message, 'replica' | 'adversary'>();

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

/** A view change that is safe because a decision needs all four votes. @param hasTwo whether two reports oppose a value */
function viewChange(hasTwo: (opposing: Report[]) => boolean) {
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
        quorum: 4,
        justifies: (...votes) => [{ ...votes[0], kind: 'decision' }],
      },
      'new view': {
        of: 'viewChange',
        quorum: 3,
        same: ['round'],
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

test('equal messages of different signers are different objects', async () => {
  const subject = viewChange((all) => all.some((a) => all.some((b) => a !== b)));
  expect(await jsonOf(subject)).toMatchObject({ verdict: 'HOLDS', warnings: [] });
});
