/**
 * Sailfish, a Byzantine consensus protocol on a DAG of blocks, after Giuliano Losa's specification in the TLA+ examples
 * (`dag-consensus/TLCSailfish1.cfg` at 32a32c7), which has 109,604 states. It stands for a user's first port, so do not tune it.
 */
import { is, List, Map, Set } from 'immutable';
import {
  allSubsets,
  behaviour,
  deadlockFree,
  forEach,
  invariant,
  type Spec,
  spec,
  system,
  value,
} from '../../../checker/index.ts';

interface Block {
  readonly author: string;
  readonly round: number;
}

interface Link {
  readonly from: Block;
  readonly to: Block;
}

export interface State {
  readonly blocks: Set<Block>;
  readonly links: Set<Link>;
  readonly rounds: Map<string, number>;
  readonly logs: Map<string, List<Block>>;
}

const NODES = ['a', 'b', 'c'];
const FAULTY = 'a';
export const CORRECT = ['b', 'c'];
export const ROUNDS = [1, 2, 3, 4, 5];
/** The first round in which the network is synchronous. */
const STABLE = 3;

export const block = (author: string, round: number): Block => value({ author, round });
export const GENESIS = block('', 0);
const leaderOf = (round: number): string => NODES[(round - 1) % NODES.length]!;
const anchorOf = (round: number): Block => (round > 0 ? block(leaderOf(round), round) : GENESIS);
const authorsOf = (blocks: Set<Block>): Set<string> => blocks.map(({ author }) => author);
const isQuorum = (nodes: Set<string>): boolean => nodes.has('c') && nodes.size >= 2;
export const blocksIn = ({ blocks }: State, round: number) =>
  blocks.filter((one) => one.round === round);
const cites = ({ links }: State, from: Block, to: Block) => links.has(value({ from, to }));

const quorumsIn = (state: State, round: number): readonly Set<Block>[] =>
  [...allSubsets(blocksIn(state, round))].filter((some) => isQuorum(authorsOf(some)));

const withBlock = ({ blocks, links }: State, from: Block, parents: Set<Block>) => ({
  blocks: blocks.add(from),
  links: links.union(parents.map((to) => value({ from, to }))),
});

/** A block and all that it cites, directly or not. */
const historyOf = (state: State, from: Block): Set<Block> =>
  state.blocks
    .filter((to) => cites(state, from, to))
    .flatMap((to) => historyOf(state, to))
    .add(from);

/** The log that committing an anchor delivers. */
function logUpTo(state: State, anchor: Block): List<Block> {
  if (anchor.round === 0) return List();
  const earlier = historyOf(state, anchor).delete(anchor);
  const previous = earlier.filter((one) => is(one, anchorOf(one.round))).maxBy((one) => one.round)!;
  const added = earlier.subtract(historyOf(state, previous)).toList();
  return logUpTo(state, previous)
    .concat(added.sortBy(({ author, round }) => `${author}${round}`))
    .push(anchor);
}

function mayEnter(state: State, self: string, round: number, parents: Set<Block>): boolean {
  const ignoring = (anchor: Block, blocks: Set<Block>) =>
    authorsOf(blocks.filter((one) => !cites(state, one, anchor)));
  const [last, beforeLast] = [anchorOf(round - 1), anchorOf(round - 2)];
  if (round >= STABLE && !authorsOf(parents).isSuperset(CORRECT)) return false;
  if (parents.has(last))
    return cites(state, last, beforeLast) || isQuorum(ignoring(beforeLast, parents));
  return leaderOf(round) !== self || isQuorum(ignoring(last, blocksIn(state, round)).add(self));
}

export function advance(state: State, self: string) {
  const { rounds, logs } = state;
  const current = rounds.get(self)!;
  if (current === 0)
    return { ...withBlock(state, block(self, 1), Set([GENESIS])), rounds: rounds.set(self, 1) };
  return ROUNDS.filter((round) => round > current).flatMap((round) =>
    quorumsIn(state, round - 1)
      .filter((parents) => mayEnter(state, self, round, parents))
      .map((parents) => {
        const anchor = anchorOf(round - 2);
        const commits =
          round > 2 && isQuorum(authorsOf(parents.filter((one) => cites(state, one, anchor))));
        return {
          ...withBlock(state, block(self, round), parents),
          rounds: rounds.set(self, round),
          logs: commits ? logs.set(self, logUpTo(state, anchor)) : logs,
        };
      }),
  );
}

export function misbehave(state: State, round: number) {
  if (state.blocks.has(block(FAULTY, round))) return false;
  const choices = round === 1 ? [Set([GENESIS])] : quorumsIn(state, round - 1);
  return choices.map((parents) => withBlock(state, block(FAULTY, round), parents));
}

export const initialState = (): State => ({
  blocks: Set([GENESIS]),
  links: Set(),
  rounds: Map(CORRECT.map((node) => [node, 0])),
  logs: Map(CORRECT.map((node) => [node, List()])),
});

const sailfish = system({
  name: 'sailfish',
  define: () =>
    behaviour<State>(initialState(), {
      advance: forEach(CORRECT, advance),
      misbehave: forEach(ROUNDS, misbehave),
    }),
});

export const sailfishSpec: Spec = spec(sailfish, {
  about: 'consensus on a DAG, with one Byzantine node of three',
  properties: [
    invariant(
      'links lead to blocks of the round before',
      ({ blocks, links, rounds }) =>
        blocks.every((one) => is(one, GENESIS) || (NODES.includes(one.author) && one.round > 0)) &&
        links.every(
          ({ from, to }) => blocks.has(from) && blocks.has(to) && to.round === from.round - 1,
        ) &&
        rounds.every((round) => round >= 0),
    ),
    invariant('logs agree', ({ logs }) =>
      logs.every((one) => logs.every((other) => one.take(other.size).equals(other.take(one.size)))),
    ),
    invariant('a correct leader of a stable round is committed two rounds later', (state) =>
      ROUNDS.filter((round) => round >= STABLE && leaderOf(round) !== FAULTY).every((round) =>
        CORRECT.every(
          (node) =>
            state.rounds.get(node)! < round + 2 || state.logs.get(node)!.includes(anchorOf(round)),
        ),
      ),
    ),
    deadlockFree('only the last round is final', {
      final: ({ rounds }) => rounds.every((round) => round === ROUNDS.length),
    }),
  ],
});
