// A finite protocol whose sets of votes make the covering search large.

import { Set } from 'immutable';
import {
  type Context,
  eachPair,
  integer,
  invariant,
  type ProcessId,
  reachable,
  rulebook,
  some,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';

type Block = 'A' | 'B';
type Message = { kind: 'propose' | 'prepare' | 'commit'; block: Block };
const { role, protocol, step, sendAll } = vocabulary<Message, 'validator' | 'traitor'>();
const rules = rulebook({ quorum: (n: number) => Math.ceil((2 * n) / 3) });
const none = () => ({ A: Set<ProcessId>(), B: Set<ProcessId>() });
const initial = () => ({
  block: null as Block | null,
  prepares: none(),
  commits: none(),
  locked: false,
  decided: null as Block | null,
});
type State = ReturnType<typeof initial>;
const add = (votes: State['prepares'], block: Block, id: ProcessId) => ({
  ...votes,
  [block]: votes[block].add(id),
});

function advance(me: State, { self, peers, all }: Context<'validator'>, prepares = false) {
  const { block } = me;
  if (!block) return step(me);
  const quorum = rules.quorum(all('validator').length + 1);
  const locks = !me.locked && me.prepares[block].size >= quorum;
  const commits = locks ? add(me.commits, block, self) : me.commits;
  return step(
    {
      ...me,
      commits,
      locked: me.locked || locks,
      decided: commits[block].size >= quorum ? block : null,
    },
    prepares && sendAll(peers, { kind: 'prepare', block }),
    locks && sendAll(peers, { kind: 'commit', block }),
  );
}
// The proposer is the traitor. It is written by hand, because the `byzantine` fault explodes and rules out network: 'any'.
const lies = (['propose', 'prepare', 'commit'] as const).flatMap((kind) =>
  (['A', 'B'] as const).map((block) => ({ kind, block })),
);
const traitor = role({
  initial: ({ all }) =>
    step(
      'lying',
      lies.flatMap((lie) => sendAll(all('validator'), lie)),
    ),
});
const validator = role({
  initial,
  on: {
    propose: (me, { block }, c) =>
      !me.block && advance({ ...me, block, prepares: add(me.prepares, block, c.self) }, c, true),
    prepare: (me, { from, block }, c) =>
      advance({ ...me, prepares: add(me.prepares, block, from) }, c),
    commit: (me, { from, block }, c) =>
      advance({ ...me, commits: add(me.commits, block, from) }, c),
  },
});

export const bftQuorum = spec(
  protocol({
    name: 'covering-wrong-advice',
    rules,
    parameters: { n: integer(5, { from: 4, to: 6 }) },
    roles: ({ n }) => ({
      traitor: { count: 1, role: traitor },
      validator: { count: n - 1, role: validator, symmetric: true },
    }),
  }),
  {
    about: 'one round of a three-phase BFT protocol',
    network: 'any',
    properties: [
      invariant(
        'agreement',
        eachPair('validator', (a, b) => !a.decided || !b.decided || a.decided === b.decided),
      ),
      reachable(
        'a block is decided',
        some('validator', ({ decided }) => decided !== null),
      ),
    ],
  },
);
