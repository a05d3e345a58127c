/** Compares the guarantees of a spec with those in `results.json`. An addition is no change, since it cannot hide a bug. */

import { groupBy, ownValue } from '../../../language/collections.ts';
import { settingName } from '../../../language/former-names.ts';
import {
  type ParameterValue,
  type ParameterValues,
  UNLIMITED,
} from '../../../language/model/parameters.ts';
import { FAULTS } from '../../../language/spec/faults.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import type { GuaranteeChange } from '../../../output/report/guarantees/changes.ts';
import { pluralise } from '../../../output/report/numbers.ts';
import type { Guarantees } from '../../../output/report/spec-results.ts';

/** A change, with the words by which its line is found. Something that was removed has none. */
export type Difference = readonly [kind: GuaranteeChange['kind'], text: string, ...words: string[]];

export const compareGuarantees = (
  spec: Spec,
  before: Guarantees,
  now: Guarantees,
): Difference[] => [
  ...propertyDifferences(before, now),
  ...scopeDifferences(spec, before, now),
  ...settingDifferences(spec, before.network, now.network),
  ...missing(before.variants, now.variants).map(
    ({ name }): Difference => ['removed', `the variant ${name}`],
  ),
  ...now.definitions
    .filter(({ name, digest }) => digest !== (named(before.definitions, name)?.digest ?? digest))
    .map(
      ({ name }): Difference => [
        'changed',
        `the definition of ${name} has changed`,
        name.slice(name.indexOf('.') + 1),
      ],
    ),
  ...now.exemptions
    .filter((exemption) => !before.exemptions.includes(exemption))
    .map(
      (added): Difference => ['weaker', `a new exemption in ${added}`, added.replace(/:.*/s, ':')],
    ),
];

type Named = { readonly name: string | null };

const named = <Item extends Named>(items: readonly Item[], name: string | null) =>
  items.find((item) => item.name === name);

/** The items whose names the others lack. */
const missing = <Item extends Named>(items: readonly Item[], others: readonly Named[]) =>
  items.filter(({ name }) => !named(others, name));

const propertyDifferences = ({ properties: before }: Guarantees, { properties: now }: Guarantees) =>
  before.flatMap(({ name, kind, digest }): Difference[] => {
    const current = named(now, name);
    // A renamed property keeps its digests, and a new scope may add one.
    const isKept = (current ? [current] : missing(now, before)).some((other) =>
      digest?.split(' ').every((part) => other.digest?.includes(part)),
    );
    if (isKept || digest === undefined) return [];
    if (current) return [['changed', `the definition of "${name}" has changed`, name]];
    return [['removed', `the ${kind.startsWith('reachable') ? 'witness' : 'property'} "${name}"`]];
  });

/** A setting that has changed alike in several scopes is reported once. */
function scopeDifferences(spec: Spec, { scopes: before }: Guarantees, { scopes: now }: Guarantees) {
  const all = before.flatMap(
    ({ name, parameters }): { scope: string | null; difference: Difference }[] => {
      const compare = (scope: (typeof now)[number]) =>
        settingDifferences(spec, parameters, scope.parameters);
      // A scope may have been renamed, and the first scope takes the place of the spec's own settings.
      const renamed = missing(now, before).find((scope) => compare(scope).length === 0);
      const current = named(now, name) ?? renamed ?? (name === null ? now[0] : undefined);
      if (current)
        return compare(current).map((difference) => ({ scope: current.name, difference }));
      return [{ scope: null, difference: ['removed', `the scope "${name}"`] }];
    },
  );
  return [...groupBy(all, ({ difference }) => difference[1]).values()].map((group): Difference => {
    const { scope, difference } = group[0]!;
    const [kind, text, ...words] = difference;
    const where = group.length === 1 ? `the scope "${scope}"` : pluralise(group.length, 'scope');
    return scope === null ? difference : [kind, `${text} in ${where}`, ...words];
  });
}

/** Ranks the values of the settings that are not numbers. A higher rank allows more executions. */
const RANKS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  network: { fifo: 0, unordered: 1, any: 2 },
  partitions: { symmetric: 0, 'one-way': 0, both: 1 },
  synchronous: { true: 0, false: 1 },
  rising: { false: 0, true: 1 },
};

/** A lower number or rank is weaker. Other values have no order. */
const settingDifferences = (spec: Spec, before: ParameterValues = {}, now: ParameterValues = {}) =>
  Object.keys({ ...before, ...now }).flatMap((name): Difference[] => {
    const [from, to] = [before, now].map((all) => ownValue(all, name) ?? valueIfAbsent(spec, name));
    const ranks = Object.hasOwn(spec.model.parameters, name) ? undefined : ownValue(RANKS, name);
    const sizeOf = (value: ParameterValue) => ranks?.[String(value)] ?? numberOf(value);
    if (from === undefined || to === undefined || from === to || sizeOf(to) > sizeOf(from))
      return [];
    const kind = sizeOf(to) < sizeOf(from) ? 'weaker' : 'changed';
    const shown = settingName(spec, name);
    return [[kind, `${shown} went from ${from} to ${to}`, shown, String(to)]];
  });

const numberOf = (value: ParameterValue): number =>
  value === UNLIMITED ? Infinity : typeof value === 'number' ? value : Number.NaN;

/** The value that a setting has in effect where it is not declared. The parameters of a model have none. */
function valueIfAbsent({ model, parameters }: Spec, name: string): ParameterValue | undefined {
  const isOfModel = Object.hasOwn({ ...model.parameters, ...model.bounds }, name);
  if (isOfModel || name === 'jumpBy') return undefined;
  if (name === 'synchronous') return false;
  if (name === 'drift' || FAULTS.some((fault) => fault === name)) return 0;
  // The remaining integers are bounds and spreads.
  return ownValue(parameters, name)?.type === 'integer' ? UNLIMITED : undefined;
}
