/** Compares both engines with the naive oracle on one random protocol with a latency. */

import { configure } from '../../../../checker/language/spec/configuration.ts';
import { randomNumbers } from '../../../../checker/language/values/random-numbers.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../reference/agreement.ts';
import { describeAgreement } from '../old-numbers/compare.ts';
import type { Graph } from '../old-numbers/naive-graph.ts';
import { answer } from '../old-numbers/naive-liveness.ts';
import { KINDS, type Question, type Random } from '../old-numbers/random-model.ts';
import { graphOf } from './naive-graph.ts';
import { FAULT_SETS, randomProtocol, randomQuestion } from './random-protocol.ts';
import { specOf } from './spec-of-protocol.ts';

const [MIN_STATES, MAX_STATES] = [40, 400];

/** The reference engine would take most of the time of the larger protocols. It still replays their counterexamples. */
const MAX_REFERENCE_STATES = 150;

/** Most random questions fail for dull reasons, so this prefers one that chance decides, and then one that holds. */
function drawQuestion(random: Random, kind: Question['kind'], nodes: number, graph: Graph) {
  const all = Array.from({ length: 3 }, () => randomQuestion(random, kind, nodes));
  const holds = (question: Question, isAlmostSure: boolean) =>
    answer(graph, { ...question, isAlmostSure }) === 'holds';
  const likely = all.filter((question) => holds(question, true));
  return likely.find((question) => !holds(question, false)) ?? likely[0] ?? all[0]!;
}

/** Successive seeds go through all sets of faults. */
function drawCase(seed: number) {
  const random = randomNumbers(seed);
  for (;;) {
    const protocol = randomProtocol(random, FAULT_SETS[seed % FAULT_SETS.length]!);
    const { graph = [], transitions = 0 } = graphOf(protocol, MAX_STATES) ?? {};
    if (graph.length < MIN_STATES) continue;
    const questions = KINDS.map((kind) => drawQuestion(random, kind, protocol.nodes.length, graph));
    return { protocol, graph, transitions, questions };
  }
}

/** One entry for each question: the verdict of both. Or else descriptions of their differences. */
async function compare(seed: number): Promise<readonly string[]> {
  const { protocol, graph, transitions, questions } = drawCase(seed);
  const configuration = configure(specOf(protocol, questions));
  const fast = await checkConfiguration(configuration, searching('bfs', { keepGoing: true }));
  const reference =
    graph.length <= MAX_REFERENCE_STATES &&
    (await checkConfiguration(
      { ...configuration, properties: [] },
      searching('bfs', { engine: 'reference' }),
    ));
  const expected = `${graph.length} states and ${transitions} transitions`;
  const differences = Object.entries({ fast, ...(reference && { reference }) }).flatMap(
    ([engine, result]) => {
      const found = `${result.states} states and ${result.transitions} transitions`;
      return found === expected
        ? []
        : `seed ${seed}: the ${engine} engine has ${found}, not ${expected}`;
    },
  );
  if (differences.length > 0) return differences;
  return questions.map((question, index) => {
    const [{ name, status }, verdict] = [fast.properties[index]!, answer(graph, question)];
    return status === verdict
      ? describeAgreement(graph, question, verdict)
      : `seed ${seed}: "${name}" ${status}, but the oracle says ${verdict}`;
  });
}

/** Counts the entries of `compare` for a range of seeds. */
export async function countVerdicts(first: number, last: number): Promise<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (let seed = first; seed <= last; seed++)
    for (const verdict of await compare(seed)) counts[verdict] = (counts[verdict] ?? 0) + 1;
  return counts;
}
