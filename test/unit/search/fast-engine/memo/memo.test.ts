import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Components } from '../../../../../checker/search/fast-engine/memo/components.ts';
import { Memo } from '../../../../../checker/search/fast-engine/memo/memo.ts';

/** A state vector of four components, each of which has one field: its last bit. */
const COMPONENTS: Components = {
  idOf: (vectors, at, component) => vectors[at + component] ?? 0,
  fieldOf: (id) => id % 2,
  storeField: () => {},
};

/** A function as a decision tree: it reads a component or its last bit and branches on it, or returns a result. */
type Program =
  | { readonly result: number }
  | { readonly component: number; readonly bit: boolean; readonly next: readonly Program[] };

const { program } = fc.letrec<{ program: Program }>((tie) => ({
  program: fc.oneof(
    { maxDepth: 4 },
    fc.record({ result: fc.nat(5) }),
    fc.record({
      component: fc.nat(3),
      bit: fc.boolean(),
      next: fc.array(tie('program'), { minLength: 3, maxLength: 3 }),
    }),
  ),
}));

function run(step: Program, idOf: (component: number, bit: boolean) => number): number {
  if ('result' in step) return step.result;
  const next = step.next[idOf(step.component, step.bit)];
  return next === undefined ? 0 : run(next, idOf);
}

test('a memoised function returns the same results as the original, and runs once for each combination of values read', () => {
  fc.assert(
    fc.property(
      program,
      fc.array(fc.array(fc.nat(2), { minLength: 4, maxLength: 4 }), { maxLength: 60 }),
      (step, states) => {
        const seen = new Set<string>();
        const memo = new Memo(COMPONENTS, (listener) => {
          const read: string[] = [];
          const result = run(step, (component, bit) => {
            const id = listener.peek(component);
            if (bit) listener.field(component, 1);
            else listener.read(component);
            read.push(`${component} ${bit} ${bit ? id % 2 : id}`);
            return bit ? id % 2 : id;
          });
          expect(seen.has(read.join())).toBe(false);
          seen.add(read.join());
          return result;
        });
        for (const state of states) {
          const expected = run(step, (component, bit) =>
            bit ? (state[component] ?? 0) % 2 : (state[component] ?? 0),
          );
          expect(memo.evaluate(Int32Array.from(state))).toBe(expected);
        }
      },
    ),
  );
});
