/** The type of a model as the user declares it, which `spec` takes and instantiates for each choice of parameters. */

import { cannotSpread } from '../errors.ts';
import { a, isObject, type Validator } from '../validators.ts';
import type { ModelInstance } from './instance.ts';
import type { ParameterDeclarations, ParameterValues, Unlimited } from './parameters.ts';
import type { Rules } from './rules.ts';
import type { Subject } from './subject.ts';

/**
 * The types of a model's state (its `Subject`), for properties and bounds that several specs share:
 * `const safety: readonly Property<SubjectOf<typeof raft>>[] = […]`.
 */
export type SubjectOf<M extends { readonly types?: { readonly subject: Subject } }> = NonNullable<
  M['types']
>['subject'];

/** A bound that is part of the model itself. Reports name it only if it has pruned a transition. */
export interface BuiltInBound {
  readonly limit: number | Unlimited;
  /** The measure of a state. */
  readonly compute: (state: unknown) => number;
  /** Describes the limit for reports, if the bound has pruned the search: `every interleaving with up to 2 preemptions per process`. */
  readonly describe: (limit: number) => string;
}

/** The name of the setting of a built-in bound if a parameter or bound of the user's has the bound's own name. */
export const qualifiedBound = (bound: string): string => `builtIn.${bound}`;

/** The name of the setting of a built-in bound among all the settings of a spec. */
export const settingOfBound = (bound: string, settings: object): string =>
  Object.hasOwn(settings, qualifiedBound(bound)) ? qualifiedBound(bound) : bound;

/** A protocol or a state-machine model, before its parameters are chosen. */
export interface Model<S extends Subject, Parameters, R extends Rules = Rules> {
  readonly name: string;
  readonly kind: ModelInstance['kind'];
  readonly parameters: ParameterDeclarations;
  /** The decisions that a spec can replace; made by `rulebook`. */
  readonly rules: R;
  /** Bounds that every spec of the model has. */
  readonly bounds?: Readonly<Record<string, BuiltInBound>>;
  /** For a state-machine model, the parameters that are fault budgets. */
  readonly faults?: readonly string[];
  /** Whether the model runs async code. Its saved results have their own format. */
  readonly isAsync?: true;
  /** Whether it runs against real servers or live fakes, and so has no states. */
  readonly isLive?: true;
  /** For async code, the function of each task. */
  readonly tasks?: Readonly<Record<string, object>>;
  /** The names of the properties that it checks without being asked. */
  readonly builtInProperties?: readonly string[];
  /** Never set. It only carries the types of the parameters and of the state that properties see. */
  readonly types?: { readonly subject: S; readonly parameters: Parameters };
  /** @param shadowedFaults those of `faults` whose names the spec uses for something else */
  instantiate(values: ParameterValues, shadowedFaults?: readonly string[]): ModelInstance;
}

/** Validates an argument that must be a model. @param kind the required kind; default: any */
export const aModel = (kind?: ModelInstance['kind']): Validator =>
  a(
    `a model created with ${kind ?? 'protocol or system'}`,
    (value) =>
      isObject(value) && 'instantiate' in value && [undefined, value['kind']].includes(kind),
  );

/** @throws ModelError if a definition has the fields of a finished model, as in `protocol({ ...raft, name: 'mine' })` */
export function rejectSpreadModel(kind: ModelInstance['kind'], definition: unknown): void {
  if (isObject(definition) && 'instantiate' in definition) throw cannotSpread(kind);
}
