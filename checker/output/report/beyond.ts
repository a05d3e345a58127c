import type { ParameterValue, ParameterValues } from '../../language/model/parameters.ts';
import type { Selection } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { frontierOf, type Reach, unfinishedIn } from '../../search/widening/frontier.ts';
import type { Situation } from '../../search/widening/plan.ts';
import type { Searched } from '../../search/widening/results.ts';
import type { Widened } from '../../search/widening/widen.ts';
import { checkCommand } from './check-command.ts';
import { count, counted, duration, rounded } from './figures.ts';
import { clip, hanging, table } from './layout.ts';
import type { Paint } from './paint.ts';

/** The widest name of a scope in the table. */
const WIDEST_NAME = 36;

/** How far each setting was raised above each scope, and the search to continue with. */
export function beyondReport(
  spec: Spec,
  { situation, faults, seconds, before, isOutdated, violated }: Widened,
  paint: Paint,
): string {
  const { searched, raisable } = situation;
  if (raisable.length === 0)
    return '  There are no larger configurations to try: the spec has no bounds, and no parameter sets a\n  number of processes.\n\n';
  const of = (end: Searched['end']) => searched.filter((one) => one.end === end).length;
  const own = counted(searched.length - of('refused') - before, 'larger search', 'larger searches');
  const title = `Beyond the scopes: ${own} in ${duration(seconds)}${before === 0 ? '' : ` (plus ${count(before)} resumed from --keep)`}, ${count(of('complete'))} complete, ${violated === undefined ? 'no violation' : 'one violation'}`;
  const heading = [paint.bold(title), ...(isOutdated ? [FROM_SCRATCH] : [])];
  if (violated !== undefined) return `${heading.join('\n')}\n`;
  return [
    ...heading,
    '',
    ...table([
      ['', ...situation.raisable.map(({ name }) => name)],
      ...frontierOf(situation).map((reaches, at) => [
        clip(situation.scopes[at]?.scope ?? 'own settings', WIDEST_NAME),
        ...reaches.map(cell),
      ]),
    ]).map((line) => `  ${line}`.trimEnd()),
    '',
    '  → fully explored up to this value, with the other settings of the scope unchanged',
    '  … the next value was only partly explored',
    '  * the bound prunes nothing, so raising it has no effect',
    ...next(spec, situation),
    ...faults.flatMap((fault) => [
      '',
      ...hanging('  not checked  ', fault.replaceAll(/\s+/g, ' ')),
    ]),
    '',
    '',
  ].join('\n');
}

const FROM_SCRATCH =
  '  Started from scratch: the --keep file is from another version of the model or of Holds.';

const cell = ({ own, to, with: others, isBegun, isAll }: Reach): string =>
  [
    to === own ? `${own}` : `${own} → ${to}`,
    ...Object.entries(others).map(([name, value]) => `(${name}=${value})`),
    ...(isBegun ? ['…'] : []),
    ...(isAll ? ['*'] : []),
  ].join(' ');

/** The command for the smallest search that was not finished, in one line to copy. */
function next(spec: Spec, situation: Situation): readonly string[] {
  const search = unfinishedIn(situation);
  if (search === undefined) return [];
  return [
    '',
    `  The smallest unfinished search stopped after ${counted(search.states, 'state')}. To run it on its own:`,
    `    ${checkCommand(spec, fromScope(situation.scopes, search.parameters))}`,
  ];
}

/** The scope that is nearest to some parameters, and the settings that differ from it. */
function fromScope(scopes: readonly Searched[], parameters: ParameterValues): Partial<Selection> {
  const all = scopes.map(({ scope, parameters: own }) => ({
    scope,
    set: Object.fromEntries(
      Object.entries(parameters).filter(([name, value]) => value !== own[name]),
    ),
  }));
  const sizeOf = ({ set }: { readonly set: object }) => Object.keys(set).length;
  return all.toSorted((one, other) => sizeOf(one) - sizeOf(other))[0] ?? { set: parameters };
}

/** The violated settings as a scope to paste into the spec, which catches the bug in future. */
export const scopeToPaste = (spec: Spec, parameters: ParameterValues): string =>
  [
    '  To catch this bug in future, add these settings, the smallest that show it, as a scope:',
    '',
    `    ${scopeLine(spec, parameters)}`,
    '',
    '',
  ].join('\n');

/** Some settings as a scope, in the words of a spec. */
export function scopeLine(spec: Spec, parameters: ParameterValues): string {
  const changed = Object.entries(parameters).filter(
    ([name, value]) => value !== spec.parameters[name]?.default,
  );
  const name = changed.map(([name, value]) => `${name} ${value}`).join(', ');
  const line = `${JSON.stringify(name).replaceAll('"', "'")}: { ${changed.map(setting).join(', ')} },`;
  const isFirst = Object.keys(spec.scopes).length === 0;
  return isFirst ? `scopes: { 'own settings': {}, ${line.slice(0, -1)} },` : line;
}

const setting = ([name, value]: readonly [string, ParameterValue]): string =>
  `${/^[\w$]+$/.test(name) ? name : `'${name}'`}: ${typeof value === 'string' ? `'${value}'` : value}`;

/** The table for `--format json`. */
export const jsonBeyond = ({ situation, faults, seconds }: Widened): object => ({
  searches: situation.searched.length,
  complete: situation.searched.filter(({ end }) => end === 'complete').length,
  seconds: rounded(seconds, 1000),
  scopes: frontierOf(situation).map((settings, at) => ({
    name: situation.scopes[at]?.scope ?? null,
    settings,
  })),
  next: unfinishedIn(situation) ?? null,
  faults,
});
