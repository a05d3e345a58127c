import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ParentPointers } from '../../../../../checker/search/engine/fast/search/parent-pointers.ts';

/** For each expanded state how many states are found from it, most often none; so many that there are several pieces. */
const founds = fc.array(fc.oneof(fc.constant(0), fc.nat(3), fc.nat(1)), {
  minLength: 1,
  maxLength: 3000,
});

test.each([true, false])('the path to each state is found, in order %s', (isOrdered) => {
  fc.assert(
    fc.property(founds, (all) => {
      const parents = new ParentPointers(isOrdered);
      const ways = [[0], [1], [2]];
      for (const number of [0, 1, 2]) parents.begin(number);
      const open = [0, 1, 2];
      for (const found of all) {
        const state = isOrdered ? open.shift() : open.pop();
        if (state === undefined) break;
        for (let index = 0; index < found; index++) {
          // Some numbers of steps do not fit into two bytes.
          const step = index * 30_000 + state;
          parents.add(step);
          open.push(ways.push([...ways[state]!, step]) - 1);
        }
        parents.expanded(state, found);
      }
      for (const [state, indexPath] of ways.entries())
        expect(parents.indexPathTo(state)).toEqual(indexPath);
    }),
    { numRuns: 20 },
  );
});
