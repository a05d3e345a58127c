// Simplex consensus, whose covering search is too large with three rounds.

import {
  adversary,
  eachPair,
  integer,
  invariant,
  reachable,
  rulebook,
  some,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

// A block is its chain: one letter for each round, '-' for an empty round.
type Message =
  | { kind: 'proposal' | 'vote' | 'notarization' | 'finalize' | 'finalization'; chain: string }
  | { kind: 'emptyVote' | 'emptyNotarization'; round: number };
type Replica = {
  round: number;
  voted: boolean;
  timedOut: readonly number[];
  notarized: readonly string[];
  empty: readonly number[];
  final: string;
};
const { role, protocol, step, send } = vocabulary<Message, 'replica' | 'adversary'>();
const rules = rulebook({ mayRebroadcast: (timedOut: boolean) => !timedOut });
const add = <T>(xs: readonly T[], x: T) => (xs.includes(x) ? xs : [...xs, x].sort());
const prefixes = (n: number): string[] =>
  n === 0 ? [''] : prefixes(n - 1).flatMap((c) => [`${c}A`, `${c}B`, `${c}-`]);
const enter = (me: Replica, round: number) =>
  round > me.round ? { ...me, round, voted: false } : me;
const replica = (rounds: number) =>
  role<Replica>({
    initial: () => ({ round: 1, voted: false, timedOut: [], notarized: [], empty: [], final: '' }),
    actions: {
      timeout: (me) =>
        me.round <= rounds &&
        step(
          { ...me, timedOut: add(me.timedOut, me.round) },
          send('adversary', { kind: 'emptyVote', round: me.round }),
        ),
      rebroadcast: (me) =>
        me.notarized
          .filter((c) => rules.mayRebroadcast(me.timedOut.includes(c.length)))
          .map((chain) => step(me, send('adversary', { kind: 'finalize', chain }))),
    },
    on: {
      proposal: (me, { chain }) => {
        if (chain.length !== me.round || me.voted) return false;
        const parent = chain.slice(0, -1).replace(/-+$/, '');
        if (parent && !me.notarized.includes(parent)) return false;
        for (let r = parent.length + 1; r < me.round; r++) if (!me.empty.includes(r)) return false;
        return step({ ...me, voted: true }, send('adversary', { kind: 'vote', chain }));
      },
      notarization: (me, { chain }) =>
        step(
          enter({ ...me, notarized: add(me.notarized, chain) }, chain.length + 1),
          !me.timedOut.includes(chain.length) && send('adversary', { kind: 'finalize', chain }),
        ),
      emptyNotarization: (me, { round }) =>
        step(enter({ ...me, empty: add(me.empty, round) }, round + 1)),
      finalization: (me, { chain }) =>
        chain.length > me.final.length && step({ ...me, final: chain }),
    },
  });
const model = protocol({
  name: 'simplex',
  rules,
  parameters: { rounds: integer(3, { from: 1, to: 5 }), traitors: integer(1, { from: 0, to: 2 }) },
  roles: ({ rounds, traitors }) => ({
    replica: { count: 4 - traitors, symmetric: true, role: replica(rounds) },
    adversary: adversary<Message>({
      traitors,
      invents: () =>
        Array.from({ length: rounds }, (_, r) => prefixes(r))
          .flat()
          .flatMap((p) => ['A', 'B'].map((v): Message => ({ kind: 'proposal', chain: p + v }))),
      certificates: {
        notarization: {
          of: 'vote',
          quorum: 3,
          justifies: ({ chain }) => [{ kind: 'notarization', chain }],
        },
        empty: {
          of: 'emptyVote',
          quorum: 3,
          justifies: ({ round }) => [{ kind: 'emptyNotarization', round }],
        },
        finalization: {
          of: 'finalize',
          quorum: 3,
          justifies: ({ chain }) => [{ kind: 'finalization', chain }],
        },
      },
    }),
  }),
});
export const simplex = spec(model, {
  about: 'Simplex',
  network: 'any',
  properties: [
    invariant(
      'no fork',
      eachPair('replica', (a, b) => a.final.startsWith(b.final) || b.final.startsWith(a.final)),
    ),
    reachable(
      'final after an empty round',
      some('replica', ({ final }) => final.startsWith('-')),
    ),
  ],
  variants: {
    bug: { set: { mayRebroadcast: true }, violates: 'no fork' },
    two: { set: { traitors: 2 }, violates: 'no fork' },
  },
});
