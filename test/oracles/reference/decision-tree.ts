import fc from 'fast-check';
import { because, type Verdict } from '../../../checker/language/property/because.ts';

/** A tree of yes-or-no questions, with a decision at each leaf. */
export type Tree<Condition, Leaf> =
  | { readonly leaf: Leaf }
  | {
      readonly ask: Condition;
      readonly yes: Tree<Condition, Leaf>;
      readonly no: Tree<Condition, Leaf>;
    };

/** Random trees with a depth of up to three questions. */
export const trees = <Condition, Leaf>(
  questions: fc.Arbitrary<Condition>,
  leaves: fc.Arbitrary<Leaf>,
  depth = 3,
): fc.Arbitrary<Tree<Condition, Leaf>> => {
  const ends = leaves.map((leaf) => ({ leaf }));
  if (depth === 0) return ends;
  const branch = trees(questions, leaves, depth - 1);
  const asked = fc.record({ ask: questions, yes: branch, no: branch });
  return fc.oneof({ arbitrary: ends, weight: 1 }, { arbitrary: asked, weight: 3 });
};

/** The leaf that a tree reaches when `evaluate` decides its conditions. */
export function decide<Condition, Leaf>(
  tree: Tree<Condition, Leaf>,
  evaluate: (condition: Condition) => boolean,
): Leaf {
  if ('leaf' in tree) return tree.leaf;
  return decide(evaluate(tree.ask) ? tree.yes : tree.no, evaluate);
}

/** Random verdicts of predicates. Most are `usual`, so that some violations and witnesses are far from the initial states. */
export const verdicts = (usual: boolean): fc.Arbitrary<Verdict> =>
  fc.oneof(
    { arbitrary: fc.constant(usual), weight: 5 },
    { arbitrary: fc.constant<Verdict>(!usual), weight: 1 },
    { arbitrary: fc.constant<Verdict>(usual || because('a reason')), weight: 1 },
  );
