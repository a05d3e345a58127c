import type { Configuration } from '../../language/spec/configuration.ts';
import type { CoverageFunction } from '../engine/coverage-items.ts';
import type { SlotLayout } from '../engine/slot-layout.ts';
import type { Quota } from './memo/check-budget.ts';

/** The input from which the fast engine compiles a model: a spec's configuration, with the engine's choices for the search. */
export interface EngineConfiguration extends Configuration {
  readonly layout?: SlotLayout;
  /** Whether symmetry is tested in every state rather than in a sample. */
  readonly provesSymmetry?: boolean;
  /** The initial budget of the `OrbitWalk` that proves a large symmetry. Without one, only a sample of the permutations is tested. */
  readonly walkBudget?: number | undefined;
  /** Names the coverage items of each transition, for test generation. */
  readonly coverageOf?: CoverageFunction | undefined;
  /** The extra calls that the run-time checks may make. By default, the whole quota for the kind of model. */
  readonly quota?: Quota | undefined;
}
