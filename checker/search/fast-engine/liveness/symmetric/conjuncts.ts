/** Divides a liveness property into conjuncts, each of which may be about another process. */

import { range } from '../../../../language/collections.ts';
import {
  type Formula,
  formatFormula,
  predicatesIn,
} from '../../../../language/property/formula.ts';
import type { Configuration } from '../../../../language/spec/configuration.ts';
import { decide, type LivenessVerdict } from '../../../liveness/decide.ts';
import { decideFormula } from '../../../liveness/decide-formula.ts';
import { drawsOf } from '../../../liveness/draws.ts';
import type { FairnessConstraints, Graph } from '../../../liveness/graph.ts';
import type { Obligation } from '../../../liveness/obligation.ts';
import type { Valuation } from '../../../liveness/product.ts';
import type { CompiledModel } from '../../compiled-model.ts';
import type { AtomicPredicate, FormulaPredicates } from '../../properties/formula-predicates.ts';
import { operatorOf, type Yielding } from '../graph-check.ts';

/** The obligation for one process or for the whole system, or an operand of a formula's outermost `and`. */
export interface Conjunct {
  /** The literals of a valuation refer to these. An obligation has its goal and its trigger. */
  readonly predicates: readonly AtomicPredicate[];
  /** Conjuncts with the same shape differ only in their predicates. */
  readonly shape: string;
  /** Works on any graph, of orbits or of real states. */
  decide(
    graph: Graph,
    fairness: FairnessConstraints,
    valuation: Valuation,
  ): Yielding<LivenessVerdict>;
}

export const GOAL = { predicate: 0, expected: true };
const TRIGGER = { predicate: 1, expected: true };

export function conjunctsOf(
  { properties }: Configuration,
  { propertyChecker, labels }: CompiledModel,
  property: number,
): readonly Conjunct[] {
  const declared = properties[property]!;
  const formula = propertyChecker.formulas.find((candidate) => candidate.property === property);
  if (formula !== undefined) return conjunctsOfFormula(declared.name, formula);
  const operator = operatorOf(declared);
  return propertyChecker.obligations
    .filter((obligation) => obligation.property === property)
    .map(({ isMet, isTriggered }) => ({
      predicates: [isMet, isTriggered].map((isTrue) => ({ type: 'state', isTrue })),
      shape: operator,
      *decide(graph, fairness, valuation) {
        yield;
        const draws = declared.probability && drawsOf(graph, labels.draws);
        return decide(graph, fairness, obligationOf(operator, graph, valuation), draws);
      },
    }));
}

function obligationOf(
  operator: Obligation['operator'],
  { size }: Graph,
  valuation: Valuation,
): Obligation {
  const isTriggered = (state: number) => valuation.holdsIn(TRIGGER, state);
  return {
    operator,
    isMet: (state) => valuation.holdsIn(GOAL, state),
    isTriggered,
    isEverTriggered: range(0, size).some(isTriggered),
  };
}

function conjunctsOfFormula(
  name: string,
  { formula, predicates }: FormulaPredicates,
): readonly Conjunct[] {
  const allAtoms = predicatesIn(formula);
  return operandsOf(formula).map((operand) => {
    const atoms = predicatesIn(operand);
    return {
      predicates: atoms.map((atom) => predicates[allAtoms.indexOf(atom)]!),
      shape: formatFormula(operand, (atom) => String(atoms.indexOf(atom))),
      decide: (graph, fairness, valuation) =>
        decideFormula(graph, fairness, name, operand, valuation),
    };
  });
}

const operandsOf = (formula: Formula): readonly Formula[] =>
  formula.operator === 'and' ? formula.operands.flatMap(operandsOf) : [formula];
