/** Compares Holds with the naive oracle on one random model. */

import { configure } from '../../../../checker/language/spec/configuration.ts';
import { randomNumbers } from '../../../../checker/language/values/random-numbers.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { withFoldedSearch } from '../../../../checker/search/state-search/folded-search.ts';
import { type Graph, graphOf } from './naive-graph.ts';
import { answer } from './naive-liveness.ts';
import { KINDS, type Question, type Random, randomModel, randomQuestion } from './random-model.ts';
import { specOf } from './spec-of-model.ts';

/** A question that has no counterexample within the spread, preferably one that has one beyond it, or on which chance has a bearing. */
function drawQuestion(random: Random, kind: Question['kind'], within: Graph, whole: Graph) {
  const open = Array.from({ length: 3 }, () => randomQuestion(random, kind)).filter(
    (question) => question.goal.includes(false) && answer(within, question) === 'holds',
  );
  return (
    open.find((question) => answer(whole, { ...question, isAlmostSure: false }) === 'violated') ??
    open[0]
  );
}

/** A small model that exceeds its spread, with at least one question. */
function drawCase(random: Random) {
  for (;;) {
    const model = randomModel(random);
    const within = graphOf(model, model.spread, 150);
    const isPruned = within?.some(({ edges }) => edges.some(({ targets }) => targets.includes(-1)));
    const whole = isPruned && graphOf(model, Infinity, 400);
    if (!within || !whole) continue;
    const questions = KINDS.flatMap((kind) => drawQuestion(random, kind, within, whole) ?? []);
    if (questions.length > 0) return { model, within, whole, questions };
  }
}

/** One entry for each question: the verdict of both, `undecided`, `unknown` to the oracle, or a description of their difference. */
export async function compare(seed: number): Promise<readonly string[]> {
  const { model, within, whole, questions } = drawCase(randomNumbers(seed));
  const configuration = configure(specOf(model, questions));
  const options = { strategy: 'bfs', seed: 1, limits: {}, keepGoing: true } as const;
  const first = await checkConfiguration(configuration, { ...options, purpose: 'engine test' });
  const { properties, folded, foldingFailure } = await withFoldedSearch(
    configuration,
    first,
    options,
  );
  // The replay would otherwise hide a search that finds false loops.
  if (foldingFailure?.includes('real numbers')) return [`seed ${seed}: ${foldingFailure}`];
  return questions.map((question, index) => {
    const { name, status } = properties[index]!;
    if (status === 'undecided') return status;
    // Without folding, a `leadsTo` is claimed only for the triggers within the spread.
    const isBounded = status === 'holds' && question.kind === 'leadsTo' && !folded;
    const graph = isBounded ? within : whole;
    const expected = answer(graph, question);
    if (expected === 'unknown') return expected;
    if (status !== expected)
      return `seed ${seed}: "${name}" ${status}, but the oracle says ${expected}`;
    return describeAgreement(graph, question, expected);
  });
}

export function describeAgreement(graph: Graph, question: Question, verdict: string): string {
  if (!question.isAlmostSure) return verdict;
  if (verdict === 'violated') return 'violated despite chance';
  const needsLuck = answer(graph, { ...question, isAlmostSure: false }) !== 'holds';
  return needsLuck ? 'holds by chance' : verdict;
}
