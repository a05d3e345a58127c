// Not every kind of model works with every option of a check. A model declares its features, and the rest of the checker asks for the
// feature that it needs.
import { UsageError } from '../errors.ts';

export type Feature =
  /** States can be stored and listed, as engines, depth limits, graphs and `holds explore` need. */
  | 'states'
  /** The user may choose the search strategy. */
  | 'strategies'
  /** Searches can run at the same time, and in other processes. */
  | 'parallelism'
  /** A check should reach every branch of the code, so branches that never ran are reported. */
  | 'coverage'
  /** A single interleaving can be run on its own. */
  | 'schedules'
  /** Executions have an end, at which `atEnd` properties are evaluated. */
  | 'atEnd';

export interface Capabilities {
  readonly features: readonly Feature[];
  /** Completes the sentence "OPTION does not work with SPEC, which …". */
  readonly reason: string;
}

/** A model or a configuration. */
interface HasCapabilities {
  readonly capabilities?: Capabilities | undefined;
}

const DEFAULT: Capabilities = {
  features: ['states', 'strategies', 'parallelism', 'coverage'],
  reason: 'has neither real servers nor live fakes. Replay its traces with holds replay.',
};

export const supports = ({ capabilities = DEFAULT }: HasCapabilities, feature: Feature): boolean =>
  capabilities.features.includes(feature);

/** @throws UsageError if the model lacks the feature that an option needs */
export function requireFeature(
  spec: string,
  model: HasCapabilities,
  feature: Feature,
  option: string,
): void {
  const { reason } = model.capabilities ?? DEFAULT;
  if (!supports(model, feature))
    throw new UsageError(`${option} does not work with ${spec}, which ${reason}`);
}
