import { adversary, eachPair, integer, invariant, reachable, rulebook, some, spec, vocabulary } from 'holds';

const VALUES = ['X', 'Y'];
type Vote = { round: number; value: string };
type Message =
  | { kind: 'viewChange'; round: number; voted: Vote | null }
  | (Vote & { kind: 'proposal' | 'vote' | 'decision' });
type Replica = { round: number; voted: Vote | null; decided: string | null };

const { role, protocol, step, send } = vocabulary<Message, 'replica' | 'adversary'>();
const rules = rulebook({ quorum: () => 3 });

const replica = role<Replica>({
  initial: () => ({ round: 0, voted: null, decided: null }),
  actions: {
    timeout: (me) =>
      me.round === 0 && step({ ...me, round: 1 }, send('adversary', { kind: 'viewChange', round: 1, voted: me.voted })),
  },
  on: {
    proposal: (me, { round, value }) =>
      round === me.round &&
      round !== me.voted?.round &&
      step({ ...me, voted: { round, value } }, send('adversary', { kind: 'vote', round, value })),
    decision: (me, { value }) => me.decided === null && step({ ...me, decided: value }),
  },
});

const signedVote = protocol({
  name: 'signed-vote',
  parameters: { traitors: integer(1, { from: 0, to: 2 }) },
  rules,
  roles: ({ traitors }) => ({
    replica: { count: 4 - traitors, symmetric: true, role: replica },
    adversary: adversary<Message>({
      traitors,
      invents: () => [
        { kind: 'viewChange', round: 1, voted: null },
        ...VALUES.map((value): Message => ({ kind: 'viewChange', round: 1, voted: { round: 0, value } })),
        ...VALUES.map((value): Message => ({ kind: 'proposal', round: 0, value })),
      ],
      certificates: {
        'new view': {
          of: 'viewChange',
          quorum: 3,
          same: ['round'],
          justifies: (...reports) =>
            VALUES.filter((value) => reports.filter(({ voted }) => voted && voted.value !== value).length < 2)
              .map((value) => ({ kind: 'proposal', round: reports[0].round, value })),
        },
        decision: { of: 'vote', quorum: rules.quorum, justifies: (vote) => [{ ...vote, kind: 'decision' }] },
      },
    }),
  }),
});

export const signedVoteSpec = spec(signedVote, {
  about: 'a quorum of signed votes decides',
  network: 'any',
  properties: [
    invariant('agreement', eachPair('replica', (a, b) => !a.decided || !b.decided || a.decided === b.decided)),
    reachable('a replica decides', some('replica', ({ decided }) => decided !== null)),
  ],
  variants: { 'two-traitors': { set: { traitors: 2 }, violates: 'agreement' } },
});
