import { List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  type ProcessId,
  processes,
  spec,
  stepInvariant,
  system,
  value,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { fastEngine } from '../../../../../checker/search/fast-engine/index.ts';
import { RecentOrbits } from '../../../../../checker/search/fast-engine/reduction/symmetry/recent-orbits.ts';
import { idPermutationsOf } from '../../../../../checker/search/fast-engine/reduction/symmetry/symmetry.ts';
import { Slots } from '../../../../../checker/search/fast-engine/slots/slots.ts';

type Edge = Set<ProcessId>;

const edgesOf = (nodes: readonly ProcessId[]): readonly Edge[] =>
  nodes.flatMap((one, at) => nodes.slice(at + 1).map((other) => Set([one, other])));

/** The number of orbits among some states, whose field `all` is split. */
function countOrbits(
  classes: readonly (readonly ProcessId[])[],
  states: readonly { all: unknown }[],
) {
  const slots = new Slots('model', states.slice(0, 1), { whole: [], split: { all: 32 } });
  const recent = new RecentOrbits(slots, idPermutationsOf(classes)!);
  return states.filter((state, at) => {
    const vector = Int32Array.from(slots.vectorOf(state));
    // The fingerprint must not depend on the parent.
    if (at % 3 === 0) recent.moveTo(vector);
    return recent.add(vector);
  }).length;
}

const subsetsOf = <Item>(items: readonly Item[]): readonly Set<Item>[] =>
  Array.from({ length: 2 ** items.length }, (_, bits) =>
    Set(items.filter((_, at) => (bits >> at) & 1)),
  );

test('the 1,024 graphs on five nodes have 34 fingerprints, and the empty one is new', () => {
  const nodes = processes('node', 5);
  const graphs = subsetsOf(edgesOf(nodes)).map((all) => ({ all }));
  expect(countOrbits([nodes], graphs)).toBe(34);
});

test('the 512 relations on three nodes have 104 fingerprints, also inside one value', () => {
  const nodes = processes('node', 3);
  const relations = subsetsOf(nodes.flatMap((from) => nodes.map((to) => List([from, to]))));
  expect(
    countOrbits(
      [nodes],
      relations.map((all) => ({ all })),
    ),
  ).toBe(104);
  expect(
    countOrbits(
      [nodes],
      relations.map((one) => ({ all: Map({ one }) })),
    ),
  ).toBe(104);
});

/** Builds every set of at most `most` items. No member has a signature, so all are tied in every state. */
function setsOf<Item>(
  classes: readonly (readonly ProcessId[])[],
  items: readonly Item[],
  most: number,
) {
  const model = system({
    name: 'sets',
    define: () =>
      behaviour(
        { all: Set<Item>(), count: 0 },
        {
          add: forEach(
            items,
            ({ all, count }, item) =>
              count < most && !all.has(item) && { all: all.add(item), count: count + 1 },
          ),
        },
        { symmetric: classes },
      ),
  });
  return configure(
    spec(model, {
      about: 'small sets',
      // This fails if it sees the representative of a successor instead of the successor.
      properties: [stepInvariant('items stay', (before, after) => before.all.isSubset(after.all))],
    }),
  );
}

const SIX = processes('node', 6);
const [ROWS, COLUMNS] = [processes('row', 4), processes('column', 3)];
const CELLS = ROWS.flatMap((row) => COLUMNS.map((column) => value({ row, column })));

test.each([
  // There are 1, 1, 2 and 5 graphs with up to three edges, and 1, 1, 3 and 6 matrices with up to three ones.
  { group: 720, orbits: 9, configuration: setsOf([SIX], edgesOf(SIX), 3) },
  { group: 144, orbits: 11, configuration: setsOf([ROWS, COLUMNS], CELLS, 3) },
])(
  'a split set with $group permutations has one state per orbit',
  async ({ group, orbits, configuration }) => {
    const explore = (symmetry: boolean) =>
      fastEngine.explore(configuration, {
        engine: 'plain',
        strategy: 'bfs',
        seed: 1,
        limits: {},
        symmetry,
      });
    const { states: unreduced } = await explore(false);
    expect(await explore(true)).toMatchObject({
      complete: true,
      states: orbits,
      symmetry: { group, unreduced },
      decisions: [{ kind: 'nothing' }],
    });
  },
);
