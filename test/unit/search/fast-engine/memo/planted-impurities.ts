// Impurities planted in Sailfish, as guards of its action `advance`. A change that makes the purity tests cheaper must still find them all.
// The search restarts with split collections within 2,000 states, so a guard that waits for round 4 runs only on those.
import { is } from 'immutable';
import { expect } from 'vitest';
import { behaviour, forEach, invariant, spec, system } from '../../../../../checker/index.ts';
import { provideInspector } from '../../../../../checker/language/inspector.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { NODE_INSPECTOR } from '../../../../../checker/search/reflection/node-inspector.ts';
import {
  advance,
  block,
  blocksIn,
  CORRECT,
  GENESIS,
  initialState,
  misbehave,
  ROUNDS,
  type State,
} from '../../../../bench/models/sailfish.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

provideInspector(NODE_INSPECTOR);

type Guard = (state: State) => boolean;

const once =
  (condition: Guard, guard: Guard): Guard =>
  (state) =>
    !condition(state) || guard(state);
const inRound = (round: number, guard: Guard): Guard =>
  once(({ rounds }) => rounds.every((current) => current >= round), guard);
const withBlocks = (count: number, guard: Guard): Guard =>
  once(({ blocks }) => blocks.size === count, guard);

const authorsIn = (state: State, round: number): string =>
  blocksIn(state, round)
    .toArray()
    .map(({ author }) => author)
    .join('');

function failingEvery(period: number): Guard {
  let calls = 0;
  return () => ++calls % period !== 0;
}

function rememberingRounds(): Guard {
  const seen = new WeakSet<object>();
  return ({ rounds }) => !seen.has(rounds) && seen.add(rounds) !== undefined;
}

const B1 = block('b', 1);
const C4 = block('c', 4);

export const EARLY: Record<string, Guard> = {
  'order: the first member of a Set': ({ blocks }) => is(blocks.first(), GENESIS),
  'order: the first key of a Map': ({ rounds }) => rounds.keySeq().first() === 'b',
  'order: a tie in maxBy': ({ blocks }) => blocks.maxBy(({ round }) => round)?.author !== 'c',
  'order: one permutation of four members': ({ blocks }) =>
    blocks
      .toArray()
      .map(({ author, round }) => author + round)
      .join() !== 'c1,0,a1,b1',
  'identity: a member and a constant': ({ blocks }) => !blocks.some((one) => one === B1),
  'identity: parts of two collections': ({ blocks, links }) =>
    links.every(({ from }) => blocks.some((one) => one === from)),
  'identity: a new object in an array': ({ blocks }) => !blocks.toArray().includes(block('a', 1)),
  'hidden state: a counter': failingEvery(50),
  'hidden state: a set of earlier inputs': rememberingRounds(),
};

export const LATE: Record<string, Guard> = {
  'order: one position among eight members': withBlocks(
    8,
    ({ blocks }) => !is(blocks.toArray()[3], GENESIS),
  ),
  'order: a subset of twelve members': once(
    ({ blocks }) => blocks.has(C4),
    withBlocks(12, (state) => authorsIn(state, 1).startsWith('b')),
  ),
  'order: a subset of the links in round 4': inRound(
    4,
    ({ links }) => links.filter(({ from }) => is(from, C4)).first()?.to.author !== 'b',
  ),
  'order: the first key of a Map in round 3': inRound(
    3,
    ({ logs }) => logs.keySeq().first() === 'b',
  ),
  'order: a tie in the last round': once(
    ({ rounds }) => rounds.get('b') === 5,
    (state) => !authorsIn(state, 5).startsWith('ab'),
  ),
  'identity: a native Set of parts': inRound(
    2,
    ({ links }) => new Set(links.toArray().map(({ to }) => to)).size < links.size,
  ),
  'identity: the entries of two logs': once(
    ({ logs }) => logs.every((log) => !log.isEmpty()),
    ({ logs }) => logs.get('b')?.first() !== logs.get('c')?.first(),
  ),
  'identity: a constant of round 4': inRound(4, ({ blocks }) => !blocks.some((one) => one === C4)),
  'hidden state: a counter with a long period': failingEvery(5000),
  'hidden state: a counter in round 3': inRound(3, failingEvery(20)),
  'hidden state: random numbers in round 3': inRound(3, () => Math.random() < 1),
};

export async function expectRejection(_name: string, guard: Guard): Promise<void> {
  const model = system({
    name: 'sailfish',
    define: () =>
      behaviour(initialState(), {
        advance: forEach(CORRECT, (state: State, self) => guard(state) && advance(state, self)),
        misbehave: forEach(ROUNDS, misbehave),
      }),
  });
  const planted = spec(model, {
    about: 'Sailfish with an impure guard',
    properties: [invariant('genesis stays', ({ blocks }) => blocks.has(GENESIS))],
  });
  await expect(
    checkConfiguration(configure(planted), searching('bfs', { engine: 'auto' })),
  ).rejects.toThrow(
    /^sailfish: action "advance".*(different results|compares by identity|uses Math.random)/,
  );
}
