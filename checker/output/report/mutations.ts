/** Formats the report of mutation testing, which replaces each rule of a model in turn to see whether some property notices. */

import type { Mutant } from '../../language/spec/mutants.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import type { PropertyResult } from '../../search/engine/result.ts';
import type { WideningResult } from '../../search/other-sizes/widening/widen.ts';
import type { Colours } from '../text/colours.ts';
import { table, wrapAfter } from '../text/layout.ts';
import { count, pluralise } from '../text/numbers.ts';
import { scopeLine } from './widening.ts';

/**
 * The result of checking a mutant, in which one rule or durable field (its `subject`) is replaced `by` a value, possibly only `within` one
 * caller. It is killed (`breaks`) or survives (`nothing breaks`).
 */
export type MutationResult =
  | {
      readonly kind: 'breaks';
      /** A violated property, or a witness that is unreachable. */
      readonly property: PropertyResult;
      readonly scope: string | undefined;
    }
  | { readonly kind: 'nothing breaks' }
  /** The rule always returned the same value as its replacement. */
  | { readonly kind: 'equivalent' }
  /** No property failed before the state limit. */
  | { readonly kind: 'too large'; readonly states: number }
  /** No property failed before the time limit. */
  | { readonly kind: 'timed out'; readonly states: number }
  /** The checker rejects the changed model, for instance as not symmetric. */
  | { readonly kind: 'rejected'; readonly reason: string }
  | { readonly kind: 'not run' };

/** One mutation and its result. */
export interface MutationRow {
  readonly mutant: Mutant;
  readonly result: MutationResult;
  /** The spec's explanation of why this mutant survives. */
  readonly reason: string | undefined;
}

/** Whether the mutant survives without an explanation. A mutation of a single caller that changes no result there does not count. */
export const isUnexplained = ({ mutant, result, reason }: MutationRow): boolean =>
  reason === undefined &&
  (['nothing breaks', 'too large'].includes(result.kind) ||
    (result.kind === 'equivalent' && mutant.within === undefined));

/** Whether a longer search might still kill the mutant, and the spec does not expect it to survive. */
export const isUndecided = ({ result, reason }: MutationRow): boolean =>
  result.kind === 'not run' || (result.kind === 'timed out' && reason === undefined);

/** The heading of a spec's table. */
export const mutationHeading = (
  spec: string,
  mutations: readonly Mutant[],
  ansi: Colours,
): string =>
  `\n${ansi.bold(escapeInvisible(spec))}  ${pluralise(mutations.length, 'mutation')} of rules and durable fields\n`;

const mutationName = ({ subject, within }: Mutant): string =>
  within === undefined ? subject : `  only in ${within}`;

/** The results of mutants that were not searched. */
const UNTESTED: readonly MutationResult['kind'][] = ['rejected', 'equivalent'];

/** One line of the table. @param all all mutations of the table, which determine the column widths */
export function mutationLine(row: MutationRow, all: readonly Mutant[], ansi: Colours): string {
  const { mutant, result, reason } = row;
  const prefixes = table(all.map((mutation) => [mutationName(mutation), mutation.description]));
  const text =
    reason === undefined || result.kind === 'breaks'
      ? resultText(result)
      : `${resultText(result)}: ${reason}`;
  const [first = '', ...others] = wrapAfter(`  ${prefixes[all.indexOf(mutant)]}  `, text);
  return [`${symbolOf(row, ansi)}${first.slice(1)}`, ...others, ''].join('\n');
}

/** Names the rules that have no mutant. */
export function skippedRulesLine(rules: readonly string[]): string {
  const text = `Not mutated, because Holds saw no other result to try: ${rules.join(', ')}. Test such a rule with a variant.`;
  return `${wrapAfter('- ', text).join('\n')}\n`;
}

function symbolOf(row: MutationRow, ansi: Colours): string {
  if (isUnexplained(row)) return ansi.red('✗');
  if (isUndecided(row)) return ansi.yellow('?');
  return UNTESTED.includes(row.result.kind) ? '-' : ansi.green('✓');
}

function resultText(result: MutationResult): string {
  switch (result.kind) {
    case 'breaks':
      return result.property.status === 'unreachable'
        ? `"${result.property.name}" is unreachable`
        : `${violationText(result.property)}${result.scope === undefined ? '' : `, ${result.scope}`}`;
    case 'too large':
      return `nothing breaks in ${count(result.states)} states (search incomplete)`;
    case 'timed out':
      return `undecided within --max-seconds: nothing breaks in ${count(result.states)} states`;
    case 'rejected':
      return `not tested, because Holds rejects the mutant: ${result.reason.split('\n', 1)[0]}`;
    case 'equivalent':
      return 'not tested: the rule always returns this value anyway';
    case 'nothing breaks':
    case 'not run':
      return result.kind;
  }
}

const violationText = ({ name, path, exceeds }: PropertyResult): string =>
  `"${name}", ${pluralise(path?.steps.length ?? 0, 'step')}${exceeds === undefined ? '' : ` (the last exceeds ${exceeds})`}`;

function survivorText({ searched }: WideningResult['exhaustive']): string {
  // A search ends as `refused` if the model rejects its settings.
  const searches = searched.filter(({ end }) => end !== 'refused');
  const complete = searches.filter(({ end }) => end === 'complete').length;
  return searches.length === 0
    ? 'not searched: no time was left, or no setting can be raised'
    : `nothing breaks in ${pluralise(searches.length, 'larger search', 'larger searches')}, ${count(complete)} complete`;
}

/** The heading above the lines of `largerScopeLine`. */
export const largerScopeHeading = (ansi: Colours): string =>
  `\n${ansi.bold('Beyond the scopes')}  larger settings for the surviving mutants\n`;

/** The result of searching a surviving mutant with larger settings. */
export function largerScopeLine(
  spec: Spec,
  { subject, within, description: by }: Mutant,
  { exhaustive, violated, originalFails }: WideningResult,
  ansi: Colours,
): string {
  const property = violated?.properties.find(({ status }) => status === 'violated');
  const isKilled = property !== undefined && !originalFails;
  const caller = within === undefined ? '' : `, only in ${within}`;
  const text = property === undefined ? survivorText(exhaustive) : violationText(property);
  const advice = originalFails ? 'the original model also fails in the scope' : 'add the scope';
  const start = `${spec.name}  ${subject}${caller}  ${by}  `;
  const [first = '', ...others] = wrapAfter(`  ${start}`, text);
  return [
    `${isKilled ? ansi.green('✓') : ansi.red('✗')}${first.slice(1)}`,
    ...others,
    ...(violated === undefined ? [] : [`    ${advice}  ${scopeLine(spec, violated.parameters)}`]),
    '',
  ].join('\n');
}

/** The summary: how many mutations break a property, and what to do about the others. */
export function mutationSummary(rows: readonly MutationRow[], ansi: Colours): string {
  const [unexplained, undecided] = [isUnexplained, isUndecided].map(
    (predicate) => rows.filter(predicate).length,
  );
  const untested = rows.filter((row) => isUnexplained(row) && !row.mutant.isEffective).length;
  const survivors = unexplained! - untested;
  const killCount = rows.filter(({ result }) => result.kind === 'breaks').length;
  const line = [
    `${count(killCount)} of ${pluralise(rows.length, 'mutation')} break a property`,
    ...(survivors ? [`${pluralise(survivors, 'survives', 'survive')} without an explanation`] : []),
    ...(untested ? [`${pluralise(untested, 'is', 'are')} not tested`] : []),
    ...(undecided ? [`${pluralise(undecided, 'is', 'are')} undecided`] : []),
  ].join('; ');
  const colour = unexplained ? ansi.red : undecided ? ansi.yellow : ansi.green;
  const advice =
    'If a mutation breaks nothing, either the model does not need the rule or the spec does not test it. Add a scope or property that depends on it, or give the reason in the field "spare" of the spec. A larger system may still need the rule.';
  return `\n${ansi.bold(colour(line))}\n${unexplained ? `${wrapAfter('', advice).join('\n')}\n` : ''}`;
}
