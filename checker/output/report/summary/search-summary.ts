/** Formats the block of a report that says under which settings its verdict holds. */

import { fromKeys, groupBy, sumOf } from '../../../language/collections.ts';
import { UNLIMITED } from '../../../language/model/parameters.ts';
import { isLiveness } from '../../../language/property/property.ts';
import { type EnvironmentChoices, environmentChoices } from '../../../language/spec/environment.ts';
import { RESERVED_FAULTS } from '../../../language/spec/faults.ts';
import { coverageSummary } from '../../../search/diagnostics/coverage/findings.ts';
import { isSymbolic, KIND_TRAITS } from '../../../search/engine/kind-traits.ts';
import type { CheckResult } from '../../../search/engine/result.ts';
import { STRATEGIES } from '../../../search/engine/strategies.ts';
import { formatWriteOrder } from '../../../search/trace/causes/torn-writes.ts';
import { faultBudgets } from '../fault-budgets.ts';
import { count, duration, pluralise } from '../numbers.ts';
import {
  boundsToShow,
  type CheckReport,
  continuationOf,
  faultSettings,
  hasFaults,
  sizeText,
  unitOf,
} from '../outcome.ts';
import { searchesOf } from '../scopes-section.ts';
import { listLines } from './list-lines.ts';
import { strongestFirst } from './scope-order.ts';
import { columnsOf, type Setting, scopeTable, settingText, usualValue } from './scope-table.ts';

/** Lists the settings or the table of scopes, and then the search itself. A line without contents is omitted, except the one on faults. */
export function searchSummary(report: CheckReport, isDetailed: boolean): readonly string[] {
  const { result } = report;
  const changed = report.isScopeChanged ? ["but with the variant's settings"] : [];
  // The method and the figures show how far an unfinished search came.
  const isUnfinished = result.outcome === 'inconclusive' || result.stopped !== undefined;
  const hasFigures = isDetailed || isUnfinished;
  return [
    ...(result.scope === undefined ? [] : listLines('scope', [result.scope, ...changed])),
    ...settingLines(report, strongestFirst(searchesOf(result))),
    ...(result.prefix === undefined
      ? []
      : listLines('from', [`the end of a trace of ${pluralise(result.prefix, 'step')}`])),
    ...listLines('search', hasFigures || isRemarkable(result) ? describeSearch(report) : []),
    ...listLines('explored', hasFigures ? describeSize(result) : []),
    ...(isDetailed ? [...auditLines(result), ...coverageLines(result)] : []),
  ];
}

/** Whether a search has a strategy that the user must know to repeat it, or a pass that rests on a sampled test of symmetry. */
const isRemarkable = (result: CheckResult): boolean =>
  result.strategy !== 'bfs' ||
  (result.outcome === 'holds' && result.symmetry !== false && !result.symmetry.isProven);

/** The table of the settings in which the scopes differ, and the settings that all or most of them share. */
function settingLines(report: CheckReport, searches: readonly CheckResult[]): readonly string[] {
  const { result, choices } = report;
  const settings = settingsOf(report, searches);
  const withoutColumn = settings.filter((setting) => !columnsOf(settings).includes(setting));
  const shared = (...kinds: readonly Setting['kind'][]) =>
    withoutColumn.filter(({ kind }) => kinds.includes(kind)).map((one) => settingText(one));
  const budgets = new Set(hasFaults(report) ? searches.map(faultsCell) : []);
  const names = searches.map(({ scope = '' }) => scope);
  return [
    ...(names.length > 1
      ? [
          ...scopeTable(names, settings, budgets.size > 1 ? searches.map(faultsCell) : []),
          ...listLines('otherwise', shared('parameters', 'bounds'), '; '),
        ]
      : [
          ...listLines('parameters', shared('parameters'), '; '),
          ...listLines('bounds', shared('bounds'), '; '),
        ]),
    ...listLines('faults', budgets.size === 1 ? sharedFaults(result) : []),
    ...listLines(
      'writes',
      choices && searches.some(tearsWrites)
        ? [formatWriteOrder(choices.writeOrder), NEVER_TORN]
        : [],
      '; ',
    ),
    ...listLines('network', [
      ...withoutColumn.filter(({ kind }) => kind === 'network').map(usualValue),
      ...(choices ? nonDefaultChoices(choices, result) : []),
    ]),
  ];
}

const NEVER_TORN = 'a single field and recover are never torn';

const tearsWrites = (search: CheckResult): boolean =>
  faultSettings(search).includes('tornWrite') && Boolean(search.parameters['tornWrite']);

/** The parameters, bounds and network of some searches. */
function settingsOf(report: CheckReport, searches: readonly CheckResult[]): Setting[] {
  const { result } = report;
  const listedElsewhere = [
    ...searches.flatMap((search) => search.limits.map(({ name }) => name)),
    ...(hasFaults(report) ? faultSettings(result) : []),
    ...(report.kind === 'protocol' ? ['network'] : []),
  ];
  const parameter = (name: string): Setting => ({
    kind: 'parameters',
    name,
    values: searches.map(({ parameters }) => String(parameters[name])),
  });
  const limits = searches.map(boundsToShow);
  const bound = (name: string): Setting => ({
    kind: 'bounds',
    name,
    values: limits.map((all) => boundText(all.find((one) => one.name === name)?.limit)),
  });
  // A built-in bound, which has a description (`words`), qualifies the result only if it pruned (`cut`) some transitions. The
  // timer budget of a protocol is always listed.
  const mayPrune = !result.isAsync || (unitOf(result) === 'execution' && !result.complete);
  const relevant = limits.flat().filter(({ words, cut }) => !words || cut > 0 || mayPrune);
  const names = Object.keys(result.parameters).filter((name) => !listedElsewhere.includes(name));
  return [
    ...names.map(parameter),
    ...(report.kind === 'protocol' ? [networkOf(searches)] : []),
    ...Array.from(new Set(relevant.map(({ name }) => name)), bound),
  ];
}

/** The network has a line of its own only if that line is true of every scope. A scope with any network says so among its faults. */
function networkOf(searches: readonly CheckResult[]): Setting {
  const all = searches.map(({ parameters }) => String(parameters['network']));
  const [ordinary, ...others] = new Set(all.filter((network) => network !== 'any'));
  const values = ordinary !== undefined && others.length === 0 ? all.map(() => ordinary) : all;
  return { kind: new Set(all).size === 1 ? 'network' : 'parameters', name: 'network', values };
}

const boundText = (limit?: number): string => (limit === undefined ? 'any' : `≤ ${limit}`);

const faultsOf = (search: CheckResult, upTo?: string): readonly string[] =>
  faultBudgets(search, faultSettings(search).includes('delay'), upTo);

/** The faults of a scope in the table, without the lost and duplicated messages that `network = any` implies. */
function faultsCell(search: CheckResult): string {
  if (search.parameters['network'] !== 'any') return faultsOf(search, '≤').join(', ') || 'none';
  const { crash = 0, restart = 0 } = search.parameters;
  const onlyDisk = { ...search.parameters, ...fromKeys(RESERVED_FAULTS, () => 0) };
  const isUnlimited = crash === UNLIMITED && restart === UNLIMITED;
  const parameters = isUnlimited ? onlyDisk : { ...onlyDisk, crash, restart };
  const budgets = faultBudgets({ ...search, parameters }, false, '≤');
  if (isUnlimited) return ['any network and crashes', ...budgets].join(', ');
  return `any network, ${budgets.join(', ') || 'no crashes'}`;
}

/** The faults that all scopes have. */
const sharedFaults = (result: CheckResult): readonly string[] =>
  faultsOf(result).length > 0 ? faultsOf(result) : ['none'];

function auditLines({ audit, properties }: CheckResult): readonly string[] {
  if (audit === undefined) return [];
  const subject = properties.some(({ kind }) => isLiveness(kind)) ? 'safety, not liveness, ' : '';
  const extent = audit.isWhole ? 'confirmed in full' : 'spot-checked';
  const size = pluralise(audit.states, 'state');
  return listLines('audit', [`${subject}${extent} by the reference semantics in ${size}`]);
}

function coverageLines(result: CheckResult): readonly string[] {
  const summary = coverageSummary(result);
  return listLines('coverage', summary ? [summary.text] : []);
}

/** How the search differs from a plain breadth-first one; empty if it does not. */
function describeSearch({ result, seed }: CheckReport): readonly string[] {
  const { method } = KIND_TRAITS[result.kind];
  if (result.cells !== undefined) return ['pair proof', ...describeSymmetry(result)];
  if (method) return [...method, ...describeSymmetry(result)];
  const items = [
    STRATEGIES[result.strategy].title,
    ...(STRATEGIES[result.strategy].isSeeded ? [`seed ${seed}`] : []),
    ...(result.rounds === undefined ? [] : [pluralise(result.rounds, 'round')]),
    ...describeSymmetry(result),
    ...(result.rising ? ['counters compared by distance'] : []),
  ];
  return result.strategy === 'bfs' && items.length === 1 ? [] : items;
}

/** The spec's environment options that differ from the defaults, unless a setting overrides them. */
function nonDefaultChoices(
  { writeOrder: _, ...choices }: EnvironmentChoices,
  { parameters }: CheckResult,
): readonly string[] {
  const defaults = new Map<string, unknown>(Object.entries(environmentChoices({})));
  const applied = parameters['network'] === 'any' ? { crashing: choices.crashing } : choices;
  return Object.entries(applied).flatMap(([name, choice]) =>
    String(choice) === String(defaults.get(name)) || typeof parameters[name] === 'string'
      ? []
      : [`${name}: ${[choice].flat().join(' and ') || 'none'}`],
  );
}

function describeSymmetry(result: CheckResult): readonly string[] {
  const { symmetry } = result;
  const unused = describeUnusedSymmetry(searchesOf(result));
  if (symmetry === false) return unused;
  const groups = searchesOf(result).map((search) => (search.symmetry ? search.symmetry.group : 1));
  const size = `${new Set(groups).size > 1 ? 'up to ' : ''}${count(Math.max(...groups))}`;
  const extent = symmetry.isProven ? 'reduced' : 'tested, not proven';
  return [`symmetry ${extent} (${size} permutations)`, ...unused];
}

/** One item for each reason why a search did not use the declared symmetry. */
function describeUnusedSymmetry(searches: readonly CheckResult[]): readonly string[] {
  const unreduced = searches.filter(({ symmetry, whyUnreduced }) => !symmetry && whyUnreduced);
  return Array.from(
    groupBy(unreduced, ({ whyUnreduced }) => whyUnreduced),
    ([reason, { length }]) => {
      const where = length < searches.length ? ` in ${pluralise(length, 'scope')}` : '';
      return `declared symmetry not used${where}: ${reason}`;
    },
  );
}

/** The size of the searches with `network: 'any'`, for each of their two methods. */
function symbolicSizes(result: CheckResult): readonly string[] {
  const searches = searchesOf(result).filter(isSymbolic);
  const covering = searches.filter(({ cells }) => cells === undefined);
  const [states, cells] = [
    sumOf(covering, (one) => one.states),
    sumOf(searches, (one) => one.cells ?? 0),
  ];
  return [
    ...(covering.length > 0 ? [pluralise(states, 'covering state')] : []),
    ...(cells > 0 ? [pluralise(cells, 'cell')] : []),
  ];
}

/** The numbers of states and transitions; with symmetry also the number of states that the orbits contain. */
function describeSize(result: CheckResult): readonly string[] {
  const { states, transitions, depth, symmetry, seconds } = result;
  if (unitOf(result) === 'execution')
    return [sizeText(result), pluralise(transitions, 'step'), duration(seconds)];
  const symbolic = symbolicSizes(result).join(' and ');
  if (isSymbolic(result)) return [`${symbolic} (each stands for many states)`, duration(seconds)];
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
    ...(symbolic === '' ? [] : [`plus ${symbolic}`]),
    duration(seconds),
  ];
}
