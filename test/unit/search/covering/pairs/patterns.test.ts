// Protocols that the random ones of the fuzzer miss, each compared with the unreduced search.
import { Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import {
  atMost,
  each,
  invariant,
  type ProcessId,
  type Property,
  remember,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';
import type { ProtocolSubject } from '../../../../../checker/language/model/subject.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { differencesFrom, withTuning } from '../../../../oracles/fuzz/any-network/compare.ts';
import { unreducedSearch } from '../../../../oracles/fuzz/any-network/unreduced.ts';

type Local = { readonly round: number; readonly at: number };
type Fact = { readonly by: ProcessId; readonly at: number };
type Subject = ProtocolSubject<{ node: Local }, { readonly seen: Set<Fact> }>;
const { role, protocol, step, sendAll } = vocabulary<
  { readonly kind: 'm'; readonly n: number },
  'node'
>();

type Node = ReturnType<typeof role<Local>>;

/** With symmetry, the history records who has been at 1 or at 22. */
function differences(node: Node, properties: readonly Property<Subject>[] = [], symmetric = false) {
  const roles = { node: { count: 2, symmetric, role: node } };
  const model = remember(protocol({ name: 'pattern', roles: () => roles }), {
    facts: { seen: Set<Fact>() },
    by: { node: (_, { at }, by) => ({ seen: symmetric && [1, 22].includes(at) && { by, at } }) },
  });
  const configuration = configure(
    spec(model, {
      about: 'a pattern',
      network: 'any',
      properties: [
        ...properties,
        invariant(
          'natural',
          each('node', ({ at }) => at >= 0),
        ),
      ],
      bounds: { round: atMost(1, 'node', ({ round }) => round) },
    }),
  );
  const expected = unreducedSearch(configuration, 500)!;
  return withTuning({ shallow: 0 }, () => differencesFrom(expected, configuration, symmetric));
}

/** From one value of `at` to another in a round. A move may need the message `receives`, and may send one. */
interface Move {
  readonly from: number;
  readonly to: number;
  readonly round?: number;
  readonly receives?: number;
  readonly sends?: number;
}

/** A role whose first node starts at 0, and whose second starts at `second`. */
function moving(moves: readonly Move[], second = 100): Node {
  const take = (me: Local, peers: Parameters<typeof sendAll>[0], received?: number) =>
    moves
      .filter(({ from, receives }) => from === me.at && receives === received)
      .map(({ to, round = me.round, sends }) =>
        step({ round, at: to }, sends === undefined ? [] : sendAll(peers, { kind: 'm', n: sends })),
      );
  return role<Local>({
    initial: ({ self, all }) => ({
      round: 0,
      at: second > 0 && self !== all('node')[0] ? second : 0,
    }),
    actions: { move: (me, { peers }) => take(me, peers) },
    on: { m: (me, { n }, { peers }) => take(me, peers, n) },
  });
}

test('a message that was received in one round is sent again in a later one', () => {
  const node = moving([
    { from: 0, to: 1, sends: 0 },
    { from: 1, to: 2, round: 1 },
    { from: 0, to: 3, round: 1 },
    { from: 3, to: 4 },
    { from: 4, to: 5, sends: 0 },
    { from: 100, to: 101, receives: 0 },
  ]);
  expect(differences(node)).toEqual([]);
});

test('a message is received too early, and only its image under symmetry is seen to be sent', () => {
  const moves = [
    { from: 0, to: 1 },
    { from: 0, to: 22, sends: 0 },
    { from: 0, to: 1, round: 1, receives: 0, sends: 1 },
    { from: 22, to: 23, receives: 1 },
  ];
  expect(differences(moving(moves, 0), [], true)).toEqual([]);
});

describe('a reply to a request of a later round', () => {
  test('counts although the replying process moves on within its own round', () => {
    const node = moving([
      { from: 0, to: 1, round: 1, sends: 0 },
      { from: 100, to: 100, receives: 0, sends: 1 },
      { from: 100, to: 101, sends: 2 },
      { from: 1, to: 2, receives: 1 },
      { from: 2, to: 3, receives: 2 },
    ]);
    const avoidsThree = invariant<Subject>(
      'not 3',
      each('node', ({ at }) => at !== 3),
    );
    expect(differences(node)).toEqual([]);
    expect(differences(node, [avoidsThree])).toEqual([]);
  });

  test('counts if the request reaches the cell first from another execution, in which it is not late', () => {
    const node = moving([
      { from: 0, to: 1, sends: 0 },
      { from: 1, to: 2, round: 1 },
      { from: 0, to: 3, round: 1 },
      { from: 3, to: 4 },
      { from: 4, to: 5, sends: 0 },
      { from: 100, to: 100, receives: 0, sends: 1 },
      { from: 5, to: 6, receives: 1 },
    ]);
    expect(differences(node)).toEqual([]);
  });

  test('counts in a later cell, in which only its image under symmetry is asked for', () => {
    const moves = [
      { from: 0, to: 1, round: 1, sends: 0 },
      { from: 0, to: 0, receives: 0, sends: 1 },
      { from: 0, to: 22 },
      { from: 1, to: 2, receives: 1 },
    ];
    expect(differences(moving(moves, 0), [], true)).toEqual([]);
  });
});

test('a message gets a new partner after it has been received', () => {
  const node = moving([
    { from: 0, to: 1 },
    { from: 1, to: 1, sends: 0 },
    { from: 0, to: 2, sends: 1 },
    { from: 100, to: 102 },
    { from: 102, to: 102, receives: 1, sends: 2 },
    { from: 2, to: 2, receives: 2, sends: 0 },
    { from: 102, to: 101, receives: 0 },
  ]);
  expect(differences(node)).toEqual([]);
});

test('a delivery becomes possible only after its node and its message have become a pair', () => {
  const node = moving([
    // The first node sends any two of three messages, so 102 is paired with the third, although no state of the sender fits both.
    { from: 0, to: 1, sends: 0 },
    { from: 1, to: 2, sends: 1 },
    { from: 1, to: 3, sends: 2 },
    { from: 0, to: 4, sends: 1 },
    { from: 4, to: 5, sends: 2 },
    { from: 100, to: 101, receives: 0 },
    { from: 101, to: 102, receives: 1, sends: 3 },
    { from: 102, to: 103, receives: 2 },
    // Later it does send the third.
    { from: 2, to: 6, receives: 3 },
    { from: 6, to: 7, sends: 2 },
  ]);
  expect(differences(node)).toEqual([]);
});

test('a cell with more atoms than a word has bits hands on all its pairs', () => {
  const moves = Array.from({ length: 14 }, (_, n) => [
    { from: n, to: n + 1, sends: n, ...(n > 0 && { receives: n - 1 }) },
    { from: 100 + n, to: 101 + n, receives: n, sends: n },
    { from: n, to: 50, round: 1 },
  ]);
  expect(differences(moving(moves.flat()))).toEqual([]);
});

test('a property begins to read the history after another has passed on the same local states', () => {
  const node = moving([{ from: 0, to: 1 }]);
  const properties = [
    invariant<Subject>(
      'early',
      each('node', ({ at }, { world }) => at >= world.history.seen.size),
    ),
    invariant<Subject>(
      'late',
      each('node', ({ at }, { world }) => at !== 1 || world.history.seen.size > 0),
    ),
  ];
  expect(differences(node, properties)).toEqual([]);
});
