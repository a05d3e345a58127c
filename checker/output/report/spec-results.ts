import type { ParameterValues } from '../../language/model/parameters.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { PropertyResult } from '../../search/engine/result.ts';
import type { CheckReport } from './outcome.ts';

/** The contents of a spec's `results.json`, which users commit and `--all` compares. It has only figures that are the same in every run. */
export interface SpecResults {
  readonly spec: string;
  /** Results of async code have format 2. Earlier versions wrote no format, and counted states and steps differently. */
  readonly format?: 2 | undefined;
  /** Present for a search by re-execution, in which the figures named `states` count executions. */
  readonly isReexecuted?: true | undefined;
  readonly about: string;
  /** The section of the user's own document about this protocol. */
  readonly section?: string | undefined;
  /** The path of the diagram of the spec's `normalRun`, if it names one. */
  readonly picture: string | null;
  /** Each search: its scope, if the spec has any, its settings and its size. */
  readonly scopes: readonly {
    readonly name: string | null;
    readonly parameters: ParameterValues;
    readonly states: number;
    readonly transitions: number;
    readonly depth: number;
    /** Present if `states` counts covering states. */
    readonly isCovering?: true | undefined;
  }[];
  readonly properties: readonly Pick<PropertyResult, 'name' | 'kind' | 'status'>[];
  /** Each variant, the property it violates, and the length of its counterexample; null for a missing witness. */
  readonly variants: readonly {
    readonly name: string;
    readonly violates: string;
    readonly steps: number | null;
  }[];
}

/** The unit of the figures named `states`. */
export const savedUnitOf = ({ isReexecuted }: SpecResults) =>
  isReexecuted ? 'execution' : 'state';

/** Collects the results from the checks of a spec and its variants, which must all have ended as expected. */
export function collectSpecResults(
  { about, section, model }: Pick<Spec, 'about' | 'section' | 'model'>,
  diagram: string | null,
  { result }: CheckReport,
  variants: readonly CheckReport[],
): SpecResults {
  const { spec, properties } = result;
  return {
    spec,
    format: model.isAsync ? 2 : undefined,
    isReexecuted: result.reexecution && true,
    about,
    section,
    picture: diagram,
    scopes: (result.scopes ?? [result]).map(
      ({ scope = null, parameters, states, transitions, depth, isCovering }) => ({
        name: scope,
        parameters,
        states,
        transitions,
        depth,
        isCovering,
      }),
    ),
    properties: properties.map(({ name, kind, status }) => ({ name, kind, status })),
    variants: variants.map(({ result: variantResult, violates = '' }) => ({
      name: variantResult.variant ?? '',
      violates,
      steps:
        variantResult.properties.find(({ name }) => name === violates)?.path?.steps.length ?? null,
    })),
  };
}
