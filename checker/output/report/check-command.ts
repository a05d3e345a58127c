import type { Selection } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';

/** Builds the shell command that reports print so that the user can repeat a check. A spec outside specs/ is identified by its file. */
export function checkCommand(
  { name, file = 'specs/' }: Pick<Spec, 'name' | 'file'>,
  { variant, scope, set = {} }: Partial<Selection>,
  more: readonly string[] = [],
): string {
  const options = [
    ...(variant === undefined ? [] : ['--variant', variant]),
    ...(scope === undefined ? [] : ['--scope', scope]),
    ...Object.entries(set).flatMap(([setting, value]) => ['--set', `${setting}=${value}`]),
    ...more,
  ];
  return [
    ...['npm run check', quoted(file.startsWith('specs/') ? name : file)],
    ...(options.length === 0 ? [] : ['--', ...options.map(quoted)]),
  ].join(' ');
}

/** Quotes a shell argument if it has special characters. */
const quoted = (word: string): string =>
  /^[\w./:=@-]+$/.test(word) ? word : `"${word.replaceAll(/[$`"\\]/g, '\\$&')}"`;
