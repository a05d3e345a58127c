/** Answers the names of options and specs that a new user is likely to guess. */

import type { Spec } from '../../language/spec/spec.ts';
import { intendedName, suggestion, unknownName } from '../../language/suggestions.ts';
import { commandLine } from '../../output/report/command-line.ts';
import { groupBySection } from '../../output/report/spec-list.ts';
import { isCount, processCountAdvice } from './guessed-setting.ts';
import { TRACE_FORMATS } from './option-values.ts';

/** The formats of a trace, written as options. */
export const GUESSED_OUTPUTS: ReadonlyMap<string, string> = new Map(
  TRACE_FORMATS.map((format) => [`--${format}`, `--output=${format}=FILE`]),
);

/** Options that `check` lacks, each with the one that it has instead. */
export const GUESSED_OPTIONS: ReadonlyMap<string, string> = new Map([
  ['--bfs', '--strategy=bfs'],
  ['--dfs', '--strategy=dfs'],
  ['--guided', '--strategy=guided'],
  ['--random', '--strategy=random'],
  ['--no-symmetry', '--symmetry=off'],
  ['--depth', '--max-depth'],
  ['--states', '--max-states'],
  ['--timeout', '--max-seconds'],
  ['--threads', '--workers'],
  ['--verbose', '--details'],
  ...GUESSED_OUTPUTS,
]);

const listAdvice = (): string => `To list the specs, run: ${commandLine('check')}`;

/** The advice for an unknown option of `check`; undefined if it resembles none. */
export function optionAdvice(flag: string, known: readonly string[]): string | undefined {
  if (flag === '--list') return listAdvice();
  const intended = GUESSED_OPTIONS.get(flag)?.replace('=', ' ') ?? intendedName(flag, known);
  return intended && `Did you mean ${intended}?`;
}

/** With more specs, a message does not list them all. */
const MAX_LISTED = 20;

/**
 * The message for an unknown spec. The name may be a typo, an abbreviation, or a part of the name of some specs or of their section.
 * A number is what npm leaves of an option such as `--nodes 5`.
 * @param first the first spec on the command line, if it exists
 */
export function unknownSpec(name: string, specs: readonly Spec[], first?: Spec): string {
  const start = `There is no spec named "${name}".`;
  if (isCount(name))
    return start + ((first && processCountAdvice(first, name)) || ` ${listAdvice()}`);
  const names = specs.map((spec) => spec.name);
  const input = name.toLowerCase();
  const intended = intendedName(name, names) ?? names.find((one) => initialsOf(one) === input);
  if (intended !== undefined) return `${start} Did you mean ${intended}?`;
  const lines = groupBySection(relatedSpecs(input, specs)).map(
    ([section, members]) =>
      `\n  ${section && `${section}: `}${members.map((spec) => spec.name).join(', ')}`,
  );
  if (input !== '' && lines.length > 0) return `${start} These are related:${lines.join('')}`;
  if (input === 'list' || names.length > MAX_LISTED)
    return `${start}${suggestion(name, names)} ${listAdvice()}`;
  return unknownName('spec', name, names);
}

/** The specs whose name or section has a word that begins with the input. If a name does, a section must have it as its first word. */
function relatedSpecs(input: string, specs: readonly Spec[]): readonly Spec[] {
  const word = `-${input.replace(/(?<=...)s$/, '')}`;
  const wordsOf = (text = '') => `-${text.toLowerCase().replaceAll(/\W/g, '-')}`;
  const isNamed = ({ name }: Spec) => wordsOf(name).includes(word);
  const isTopic = ({ section }: Spec) => wordsOf(section?.replace(/^[\d\W]+/, '')).startsWith(word);
  return specs.some(isNamed)
    ? specs.filter((spec) => isNamed(spec) || isTopic(spec))
    : specs.filter(({ section }) => wordsOf(section).includes(word));
}

const NUMBERS = ['one', 'two', 'three', 'four'];

/** `2pc` for `two-phase-commit`. */
const initialsOf = (name: string): string =>
  name
    .split('-')
    .map((word) => NUMBERS.indexOf(word) + 1 || word.charAt(0))
    .join('');
