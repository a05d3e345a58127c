/**
 * Variants: deliberately buggy versions of a model, which show that a property can fail. Mutation testing generates changes of the same
 * kind.
 */

import { mapValues } from '../collections.ts';
import type { LostFields } from '../model/instance.ts';
import type { ParameterValue } from '../model/parameters.ts';
import type { Rule, RuleReplacements, Rules } from '../model/rules.ts';
import type { Json } from '../values/canonical.ts';
import type { ShadowableSetting } from './environment.ts';
import type { DiskFault, WriteOrder, WriteOrderOf } from './faults.ts';

/** Values of parameters, bounds, faults and the network that differ from the spec's own. */
export type SpecSettings = Readonly<Record<string, ParameterValue>>;

/** How a model differs from that of its spec. */
export interface ModelChange {
  readonly set: SpecSettings;
  /** The replacements for rules of the model, by name. */
  readonly replaces: Readonly<Record<string, Rule>>;
  /** The only function of the model for which rules are replaced, such as `server voteReply`. Default: all. */
  readonly within?: string | undefined;
  /** The durable fields that a crash erases nevertheless. */
  readonly lostFields: LostFields;
  /** Replaces the spec's order of writes. */
  readonly writeOrder?: WriteOrder | undefined;
}

export const STRATEGY_NAMES = ['bfs', 'dfs', 'guided', 'random'] as const;

export type StrategyName = (typeof STRATEGY_NAMES)[number];

/** How a variant is searched. An explicit option of the command or of `check` overrides each field. */
export interface VariantSearch {
  /** Default: `bfs`. */
  readonly strategy?: StrategyName;
  /** The seed of a guided search or of random walks. Default: 1. */
  readonly seed?: number;
  /** The variant fails unless its violation is found within this many states, in all scopes together. */
  readonly maxStates?: number;
}

/** A deliberately buggy version of a model, and the property that it must violate. */
export interface Variant extends ModelChange {
  /** The name of one of the spec's properties, or `'no function throws an exception'`. */
  readonly violates: string;
  readonly search?: VariantSearch | undefined;
}

/** A mutant's replacement for a rule: a constant result as canonical JSON, or the index of an argument to return. */
export type MutantRule = { readonly result: Json } | { readonly argument: number };

/** A mutant's change to the model, as plain data for other processes. */
export type ModelMutation =
  | {
      readonly rule: string;
      readonly within: string | undefined;
      readonly replacement: MutantRule;
    }
  | { readonly role: string; readonly field: string };

/** The settings of the environment whose names belong to rules of the model. */
type ShadowedFaults<R> = string extends keyof R ? never : keyof R & (DiskFault | ShadowableSetting);

/** A variant as a spec declares it. */
export interface VariantDefinition<Locals, SpecSettings, R extends Rules> {
  /** Replacements for rules of the model, each another function or a constant result; also parameters, bounds and faults. */
  readonly set?: ([ShadowedFaults<R>] extends [never]
    ? SpecSettings
    : Omit<SpecSettings, ShadowedFaults<R>>) &
    RuleReplacements<R>;
  /** Replaces the spec's whole `writeOrder`. With `{}`, fields are written in any order. */
  readonly writeOrder?: WriteOrderOf<Locals>;
  /** Durable fields that a crash erases in this variant: `{ server: ['votedFor'] }`. */
  readonly forgets?: {
    readonly [Name in keyof Locals]?: readonly (keyof Locals[Name] & string)[];
  };
  /** The name of one of the spec's properties, or `'no function throws an exception'`. */
  readonly violates: string;
  /** For a violation that is too deep for breadth-first search: `{ strategy: 'guided', seed: 1, maxStates: 2_000_000 }`. */
  readonly search?: VariantSearch;
}

/** The variants of a spec. Separates the replacements of rules from other settings. */
export function variantsOf(
  rules: Rules,
  definitions: {
    readonly [name: string]: {
      set?: object;
      forgets?: object;
      writeOrder?: WriteOrder;
      violates: string;
      search?: VariantSearch;
    };
  },
): Readonly<Record<string, Variant>> {
  const isRule = ([name]: readonly [string, unknown]) => Object.hasOwn(rules, name);
  return mapValues(definitions, ({ set = {}, forgets = {}, writeOrder, violates, search }) => {
    const entries = Object.entries(set);
    const replaces = replacementsOf(Object.fromEntries(entries.filter(isRule)));
    // By its type, every other setting is a parameter, a bound or a fault.
    const settings = Object.fromEntries(entries.filter((entry) => !isRule(entry))) as SpecSettings;
    // By its type, it has names of fields by role.
    return {
      set: settings,
      replaces,
      lostFields: forgets as LostFields,
      writeOrder,
      violates,
      search,
    };
  });
}

/** Converts replacements to functions. A constant becomes a function that always returns it. */
export const replacementsOf = (declared: object): Readonly<Record<string, Rule>> =>
  mapValues(Object(declared), (replacement) =>
    typeof replacement === 'function' ? (replacement as Rule) : () => replacement,
  );

/** Whether a variant changes functions of the model or its storage, not only parameters and faults. */
export const changesModel = ({ replaces, lostFields, writeOrder }: ModelChange): boolean =>
  writeOrder !== undefined || Object.keys({ ...replaces, ...lostFields }).length > 0;
