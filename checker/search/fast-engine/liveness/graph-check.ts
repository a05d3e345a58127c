/** The contract of the two liveness checks, on a graph of states and on a graph of orbits. */

import { InternalError } from '../../../language/errors.ts';
import { isLiveness } from '../../../language/property/property.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import type { LivenessVerdict } from '../../liveness/decide.ts';
import type { Obligation } from '../../liveness/obligation.ts';
import type { LassoPath, VectorTrace } from '../core/path.ts';

/** Work that yields regularly, and that the caller may abandon at any yield. */
export type Yielding<Result> = Generator<void, Result, void>;

export type GraphVerdict =
  | {
      readonly verdict: 'holds';
      /**
       * For `eventually`, finds a trace whose last step undoes the goal for good.
       * @throws DependsOnGap if only folded numbers can take it
       */
      readonly findUndoing: (isFault: (label: number) => boolean) => VectorTrace | undefined;
    }
  | Extract<LivenessVerdict, { verdict: 'undecided' }>
  | { readonly verdict: 'violated'; readonly lasso: LassoPath };

/** Decides the liveness property with an index. It does not yield once it has a counterexample, because the time limit may have passed. */
export type GraphCheck = (property: number) => Yielding<GraphVerdict>;

export function operatorOf({ kind }: Configuration['properties'][number]): Obligation['operator'] {
  if (!isLiveness(kind) || kind === 'formula')
    throw new InternalError('only liveness properties have obligations');
  return kind;
}
