/** Tries the pair proof with each measure that may be a round. */

import type { CompiledModel } from '../../fast-engine/compiled-model.ts';
import type { LocalGraph } from '../local-graph.ts';
import { tuning } from '../tuning.ts';
import { PairProof, type ProofContext } from './proof.ts';
import { possibleRounds, Rounds } from './rounds.ts';
import { GaveUp, Work } from './work.ts';

/** The work that the proof may do for each state that the covering search may store. A mutant has a low limit, and more for each. */
const STATE_WORK = 200;
const MUTANT_WORK = 2500;

/**
 * Yields the current attempt regularly.
 * @param maxStates the limit of the covering search, which also limits the work of the proof
 * @returns the proof that has decided every property; undefined if the covering search must do that
 */
export function* proveByPairs(
  shared: Omit<ProofContext, 'rounds' | 'work' | 'labels'>,
  { protocol, calls, labels }: CompiledModel,
  maxStates: number,
): Generator<PairProof, PairProof | undefined, void> {
  const { graph, group, configuration } = shared;
  const work = new Work(calls, maxStates * (configuration.mutation ? MUTANT_WORK : STATE_WORK));
  const measures = tuning.cellSize > 0 ? [...possibleRounds(configuration)] : [];
  while (measures.length > 0) {
    const measure = measures[0]!;
    const rounds = new Rounds(
      (node) => measure(protocol!.values.local(graph.localOf(node))),
      group,
    );
    const proof = new PairProof({ ...shared, labels, rounds, work });
    const outcome = yield* attempt(proof, graph);
    if (outcome === 'proved') return proof;
    if (outcome === 'order') measures.shift();
    else if (outcome !== 'outdated') break;
  }
  return undefined;
}

/** Once a property reads `isUp`, crashes have other steps, so that the attempt is outdated. */
function* attempt(
  proof: PairProof,
  graph: LocalGraph,
): Generator<PairProof, 'proved' | 'outdated' | GaveUp['reason'], void> {
  const { keepsDownNodes } = graph;
  const isOutdated = () => graph.keepsDownNodes !== keepsDownNodes;
  try {
    for (const _ of proof.run()) {
      if (isOutdated()) return 'outdated';
      yield proof;
    }
    return 'proved';
  } catch (error) {
    if (!(error instanceof GaveUp)) throw error;
    return isOutdated() ? 'outdated' : error.reason;
  }
}
