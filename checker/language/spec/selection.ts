import type { ModelMutation, SpecSettings } from './variant.ts';

/**
 * What is chosen of a spec: with the spec it makes a configuration. It is plain data, so results, walks and questions to other processes
 * carry it, and make the same configuration again.
 */
export interface Selection {
  /** The name of the spec. */
  readonly spec: string;
  /** A deliberately broken form of the model. */
  readonly variant?: string | undefined;
  readonly scope?: string | undefined;
  /** Values of parameters, bounds and faults that differ from the declared ones. */
  readonly set?: SpecSettings | undefined;
  /** In an ablation: the change of the model. */
  readonly removal?: ModelMutation | undefined;
}

/** The selection alone, from what also has other fields. */
export const selectionOf = ({ spec, variant, scope, set, removal }: Selection): Selection => ({
  spec,
  variant,
  scope,
  set,
  removal,
});
