// A resumed search must replay the calls that checked pruned steps, because they intern values too.

import { expect, test } from 'vitest';
import {
  atMost,
  behaviour,
  invariant,
  refines,
  spec,
  system,
  vocabulary,
} from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { searchSpec } from '../../search-spec.ts';
import { expectSameAfterKills } from './same-as-in-memory.ts';

const { role, protocol, step } = vocabulary<never, 'node'>();

const LAST = 12;

const node = role({
  initial: () => ({ count: 0, jumps: 0 }),
  actions: {
    add: (me) => me.count < LAST && step({ ...me, count: me.count + 1 }),
    // The bound prunes every jump, so a property reads each count there before it does within the bounds.
    jump: ({ count }) => step({ count: count + 3, jumps: 1 }),
  },
});
const model = protocol({ name: 'jumps', roles: () => ({ node: { count: 2, role: node } }) });

const sumOf = (nodes: Iterable<{ readonly count: number }>): number =>
  [...nodes].reduce((sum, { count }) => sum + count, 0);

const limited = system({
  name: 'limited',
  define: () =>
    behaviour(
      { sum: 0 },
      {
        add: ({ sum }) =>
          [1, 3].flatMap((more) => (sum + more <= 2 * LAST ? { sum: sum + more } : [])),
      },
    ),
});

const jumping = (kind: string) =>
  spec(model, {
    about: 'two counters',
    bounds: { jumps: atMost(0, 'node', ({ jumps }) => jumps) },
    properties: [
      kind === 'invariant'
        ? invariant('it is limited', ({ node }) => sumOf(node.values()) <= 2 * LAST)
        : refines('it is limited', limited, { map: ({ node }) => ({ sum: sumOf(node.values()) }) }),
    ],
  });

test.each(['invariant', 'refinement'])(
  'after kills, a search on disk finds the %s that only a pruned step violates',
  async (kind) => {
    const { properties } = await searchSpec(jumping(kind));
    expect(properties).toMatchObject([{ status: 'violated', exceeds: 'jumps ≤ 0' }]);
    await expectSameAfterKills(() => configure(jumping(kind)), {}, 20, [8, 8, 8]);
  },
);
