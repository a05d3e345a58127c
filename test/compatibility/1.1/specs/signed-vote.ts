import {
  adversary,
  eachPair,
  integer,
  invariant,
  reachable,
  rulebook,
  type Spec,
  some,
  spec,
  vocabulary,
} from '../checker/index.ts';

type Vote = { readonly round: number; readonly value: string };
type Message =
  | (Vote & { readonly kind: 'proposal' | 'vote' | 'lock' | 'commit' | 'decision' })
  | { readonly kind: 'viewChange'; readonly round: number; readonly locked: string | null };
type Replica = {
  readonly round: number;
  readonly hasVoted: boolean;
  readonly locked: string | null;
  readonly decided: string | null;
};

const VALUES = ['X', 'Y'];
const { role, protocol, step, send } = vocabulary<Message, 'replica' | 'adversary'>();
const rules = rulebook({ quorum: () => 3 });

const replica = role<Replica>({
  initial: () => ({ round: 0, hasVoted: false, locked: null, decided: null }),
  actions: {
    timeout: (me) =>
      me.round === 0 &&
      step(
        { ...me, round: 1, hasVoted: false },
        send('adversary', { kind: 'viewChange', round: 1, locked: me.locked }),
      ),
  },
  on: {
    proposal: (me, { round, value }) =>
      round === me.round &&
      !me.hasVoted &&
      (me.locked ?? value) === value &&
      step({ ...me, hasVoted: true }, send('adversary', { kind: 'vote', round, value })),
    lock: (me, { round, value }) =>
      round === me.round &&
      step({ ...me, locked: value }, send('adversary', { kind: 'commit', round, value })),
    decision: (me, { value }) => me.decided === null && step({ ...me, decided: value }),
  },
});

const proposals = (round: number): Message[] =>
  VALUES.map((value) => ({ kind: 'proposal', round, value }));

const signedVote = protocol({
  name: 'signed-vote',
  parameters: { traitors: integer(1, { from: 0, to: 2 }) },
  rules,
  roles: ({ traitors }) => ({
    replica: { count: 4 - traitors, symmetric: true, role: replica },
    adversary: adversary<Message>({
      traitors,
      invents: () => [...proposals(0), { kind: 'viewChange', round: 1, locked: null }],
      certificates: {
        lock: {
          of: 'vote',
          quorum: rules.quorum,
          justifies: (vote) => [{ ...vote, kind: 'lock' }],
        },
        decision: { of: 'commit', quorum: 3, justifies: (vote) => [{ ...vote, kind: 'decision' }] },
        newView: {
          of: 'viewChange',
          quorum: 3,
          same: ['round'],
          justifies: ({ round }) => proposals(round),
        },
      },
    }),
  }),
});

export const signedVoteSpec: Spec = spec(signedVote, {
  about: 'two phases of signed votes decide one value',
  network: 'any',
  properties: [
    invariant(
      'agreement',
      eachPair('replica', (a, b) => !a.decided || !b.decided || a.decided === b.decided),
    ),
    reachable(
      'a replica decides',
      some('replica', ({ decided }) => decided !== null),
    ),
  ],
  variants: { 'two-traitors': { set: { traitors: 2 }, violates: 'agreement' } },
});
