import { expect, test } from 'vitest';
import {
  invariant,
  messagesInFlight,
  reachable,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { type ExplorerPath, emptyPath } from '../../../../checker/output/explorer/path.ts';
import { PathReplayer } from '../../../../checker/output/explorer/replayed-path.ts';
import type { StateNode } from '../../../../checker/output/explorer/state-node.ts';

const { role, protocol, step, sendAll } = vocabulary<{ readonly kind: 'ball' }, 'player'>();

/** Two players throw balls to each other. A player with two balls drops them. */
const game = protocol({
  name: 'game',
  roles: () => ({
    player: {
      count: 2,
      role: role<number>({
        initial: () => 0,
        actions: {
          throw: (caught, { peers }) => [
            step(caught, sendAll(peers, { kind: 'ball' })),
            step(caught + 1),
          ],
        },
        on: {
          ball: (caught) => {
            if (caught === 2) throw new Error('no third hand');
            return step(caught + 1);
          },
        },
      }),
    },
  }),
});

const gameSpec: Spec = spec(game, {
  about: 'a game',
  properties: [
    invariant('nobody catches', ({ player }) => player.every((caught) => caught === 0)),
    reachable('one has two', ({ player }) => player.includes(2)),
  ],
  bounds: { balls: messagesInFlight(1) },
});

const replayer = new PathReplayer([gameSpec]);

function at(choices: readonly number[], walk: Partial<ExplorerPath> = {}): StateNode {
  const replayed = replayer.replay({ ...emptyPath({ spec: 'game' }), ...walk, choices });
  if (typeof replayed === 'string' || replayed.problem !== undefined)
    throw new Error(String(replayed));
  return replayed.nodes.at(-1)!;
}

const results = ({ evaluations }: StateNode) => evaluations.map(({ result }) => result);

test('a state has its choices, with the bounds that prune them, and with their effects if names are equal', () => {
  const { choices } = at([0]);
  expect(choices).toMatchObject([
    { prunedBy: 'balls ≤ 1', effects: ['sends ball to player-2'] },
    { prunedBy: undefined, effects: ['0 → 1'] },
    { prunedBy: 'balls ≤ 1' },
    { prunedBy: undefined },
    { successor: { transition: { kind: 'deliver', process: 'player-2' } }, effects: [] },
  ]);
  expect(at([]).after(99)).toBeUndefined();
  expect(at([0]).after(0)).toBeUndefined();
});

test('a state has the results of all properties', () => {
  expect(results(at([]))).toEqual(['holds', 'not reached']);
  expect(results(at([1]))).toEqual(['violated', 'not reached']);
  expect(results(at([1, 1]))).toEqual(['violated', 'reached']);
});

test('a state in which a function throws an exception has no choices', () => {
  // The second player throws to the first, who has caught two.
  const end = at([1, 1, 2]);
  expect(end.choices).toContain('no third hand');
  expect(end.evaluations.at(-1)).toMatchObject({
    name: 'no function throws an exception',
    result: 'violated',
  });
});
