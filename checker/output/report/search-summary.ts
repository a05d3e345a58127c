/** Formats the block at the top of a report that says under which settings its verdict holds. */

import type { ParameterValue } from '../../language/model/parameters.ts';
import { isLiveness } from '../../language/property/property.ts';
import { type EnvironmentChoices, environmentChoices } from '../../language/spec/environment.ts';
import { joinNames } from '../../language/values/format.ts';
import { compareNaturally } from '../../language/values/sort-by-key.ts';
import { ordinarySearches } from '../../search/engine/combined-result.ts';
import type { CheckResult } from '../../search/engine/result.ts';
import { STRATEGIES } from '../../search/engine/strategies.ts';
import { faultBudgets } from './fault-budgets.ts';
import { WIDTH, wrapItems } from './layout.ts';
import { count, duration, pluralise } from './numbers.ts';
import {
  boundsToShow,
  type CheckReport,
  continuationOf,
  faultSettings,
  sizeText,
  unitOf,
} from './outcome.ts';
import { searchesOf } from './scopes-section.ts';

/**
 * Lists the parameters, bounds, faults and network, summarised over all scopes but covering searches, and then the strategy and size of the
 * search.
 */
export function searchSummary(report: CheckReport, areScopesListed: boolean): readonly string[] {
  const { result, kind, choices, hasFaults = kind === 'protocol' } = report;
  const all = searchesOf(result);
  const searches = ordinarySearches(all);
  const valuesOf = (name: string) => [
    ...new Set(searches.flatMap(({ parameters }) => parameters[name] ?? [])),
  ];
  const limits = searches.flatMap(boundsToShow);
  const listedElsewhere = new Set([
    ...searches.flatMap((search) => search.limits.map(({ name }) => name)),
    ...(hasFaults ? faultSettings(result) : []),
    ...(kind === 'protocol' ? ['network'] : []),
  ]);
  const parameters = Object.keys(result.parameters)
    .filter((name) => !listedElsewhere.has(name))
    .map((name) => `${name} = ${formatValues(valuesOf(name))}`);
  // A built-in bound, which has a description (`words`), qualifies the result only if it pruned (`cut`) some transitions.
  const mayPrune = unitOf(result) === 'execution' && !result.complete;
  const relevant = limits.filter(({ words, cut }) => words === undefined || cut > 0 || mayPrune);
  const bounds = [...new Set(relevant.map(({ name }) => name))].map((name) => {
    const values = limits.flatMap((bound) => (bound.name === name ? bound.limit : []));
    return `${name} ≤ ${formatValues([...new Set(values)])}`;
  });
  return [
    ...(result.scope === undefined ? [] : listLines('scope', [result.scope])),
    ...(searches.length > 1
      ? listLines('scopes', [
          `${searches.length}, ${COMBINATIONS}${areScopesListed ? '' : ' (--details lists them)'}`,
        ])
      : []),
    ...omittedLines(report, areScopesListed),
    ...(parameters.length > 0 ? listLines('parameters', parameters, '; ') : []),
    ...listLines('bounds', bounds, '; '),
    ...(hasFaults
      ? listLines('faults', faultBudgets(valuesOf, faultSettings(result).includes('delay')))
      : []),
    ...(kind === 'protocol'
      ? listLines('network', [
          formatValues(valuesOf('network')),
          ...(choices && !result.isCovering ? nonDefaultChoices(choices) : []),
        ])
      : []),
    ...(result.prefix === undefined
      ? []
      : listLines('from', [`the end of a trace of ${pluralise(result.prefix, 'step')}`])),
    ...listLines('search', describeSearch(report)),
    ...listLines('explored', describeSize(result)),
    ...all
      .filter((search) => !searches.includes(search))
      .flatMap((search) => listLines('also', coveringSettings(search), '; ')),
    ...auditLines(result),
  ];
}

/** The number of deep scopes that were not searched, and their names if the others are listed. A variant must fail without them. */
function omittedLines(report: CheckReport, areScopesListed: boolean): readonly string[] {
  const { omittedScopes = [], violates } = report;
  if (omittedScopes.length === 0 || violates !== undefined) return [];
  const summary = `${pluralise(omittedScopes.length, 'deep scope')}, which only --all and --scope check`;
  const names = areScopesListed ? omittedScopes.map((name) => `'${name}'`) : [];
  return listLines('left out', [summary, ...names], '; ');
}

/** The settings of a scope with `network: 'any'`. It is listed separately, because its figures cannot be added to those of other scopes. */
function coveringSettings(result: CheckResult): readonly string[] {
  const { parameters, limits } = result;
  const listedElsewhere = [...limits.map(({ name }) => name), ...faultSettings(result), 'network'];
  return [
    'network = any',
    ...Object.entries(parameters).flatMap(([name, value]) =>
      listedElsewhere.includes(name) ? [] : `${name} = ${value}`,
    ),
    ...limits.map(({ name, limit }) => `${name} ≤ ${limit}`),
  ];
}

function auditLines({ audit, properties }: CheckResult): readonly string[] {
  if (audit === undefined) return [];
  const subject = properties.some(({ kind }) => isLiveness(kind)) ? 'safety, not liveness, ' : '';
  const extent = audit.isWhole ? 'confirmed in full' : 'spot-checked';
  const size = pluralise(audit.states, 'state');
  return listLines('audit', [`${subject}${extent} by the reference semantics in ${size}`]);
}

function describeSearch({ result, seed }: CheckReport): readonly string[] {
  if (result.method) return result.method;
  if (result.isCovering) return ['covering search', symmetryText(result)];
  return [
    STRATEGIES[result.strategy].title,
    ...(STRATEGIES[result.strategy].isSeeded ? [`seed ${seed}`] : []),
    ...(result.rounds === undefined ? [] : [pluralise(result.rounds, 'round')]),
    symmetryText(result),
    ...(result.rising ? ['counters compared by distance'] : []),
  ];
}

const COMBINATIONS = 'each with its own combination of the values below';

/** The values that a setting has in different scopes: `3`, `1, 3 or 4`, `1–4`, `fifo or unordered`. */
function formatValues(values: readonly ParameterValue[]): string {
  const sorted = values.map(String).sort(compareNaturally);
  const isRange =
    sorted.length > 2 && sorted.every((value, index) => +value === Number(sorted[0]) + index);
  return isRange ? `${sorted[0]}–${sorted.at(-1)}` : joinNames(sorted, 'disjunction', Infinity);
}

/** The spec's environment options that differ from the defaults. */
function nonDefaultChoices(choices: EnvironmentChoices): readonly string[] {
  const defaults = new Map<string, unknown>(Object.entries(environmentChoices({})));
  return Object.entries(choices).flatMap(([name, choice]) =>
    String(choice) === String(defaults.get(name))
      ? []
      : [`${name}: ${[choice].flat().join(' and ') || 'none'}`],
  );
}

function symmetryText({ symmetry, whyUnreduced, scopes = [] }: CheckResult): string {
  if (symmetry !== false) {
    const groups = [
      symmetry.group,
      ...scopes.map((scope) => (scope.symmetry ? scope.symmetry.group : 1)),
    ];
    const size = `${new Set(groups).size > 1 ? 'up to ' : ''}${count(Math.max(...groups))}`;
    return `symmetry ${symmetry.isProven ? 'reduced' : 'tested, not proven'} (${size} permutations)`;
  }
  return whyUnreduced === undefined
    ? 'no symmetry reduction'
    : `declared symmetry not used: ${whyUnreduced}`;
}

/** The numbers of states and transitions; with symmetry also the number of states that the orbits contain. */
function describeSize(result: CheckResult): readonly string[] {
  const { states, transitions, depth, symmetry, seconds } = result;
  if (unitOf(result) === 'execution')
    return [sizeText(result), pluralise(transitions, 'step'), duration(seconds)];
  if (result.isCovering)
    return [`${sizeText(result)} (each stands for many states)`, duration(seconds)];
  // The rounds of a guided search do not share their visited states, so the total may count a state twice.
  const isSum =
    result.rounds !== undefined && !result.complete && !continuationOf(result)?.exhausted;
  return [
    ...(symmetry === false
      ? [
          isSum
            ? `${pluralise(states, 'state')} in all rounds`
            : pluralise(states, 'distinct state'),
        ]
      : [
          `${pluralise(states, 'state')} after symmetry reduction`,
          `${count(symmetry.unreduced)} without it`,
        ]),
    pluralise(transitions, 'transition'),
    `depth ${count(depth)}`,
    duration(seconds),
  ];
}

/** A heading and a list, with line breaks only between items. */
function listLines(heading: string, items: readonly string[], separator = ', '): readonly string[] {
  const start = `  ${heading.padEnd(12)}`;
  return wrapItems(items.length > 0 ? items : ['none'], WIDTH - start.length, separator).map(
    (line, index) => `${index === 0 ? start : ' '.repeat(start.length)}${line}`,
  );
}
