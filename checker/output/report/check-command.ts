import { withCurrentNames } from '../../language/former-names.ts';
import type { Selection } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';

/** Builds the shell command that reports print so that the user can repeat a check. A spec outside specs/ is identified by its file. */
export function checkCommand(
  spec: Spec,
  { variant, scope, set = {} }: Partial<Selection>,
  extraOptions: readonly string[] = [],
): string {
  const { name, file = 'specs/' } = spec;
  // `set` holds the overridden settings; `withCurrentNames` replaces their deprecated names.
  const options = [
    ...(variant === undefined ? [] : ['--variant', variant]),
    ...(scope === undefined ? [] : ['--scope', scope]),
    ...Object.entries(withCurrentNames(spec, set)).flatMap(([setting, value]) => [
      '--set',
      `${setting}=${value}`,
    ]),
    ...extraOptions,
  ];
  return [
    ...['npm run check', shellQuote(file.startsWith('specs/') ? name : file)],
    ...(options.length === 0 ? [] : ['--', ...options.map(shellQuote)]),
  ].join(' ');
}

/** Quotes a shell argument if it has special characters. */
const shellQuote = (arg: string): string =>
  /^[\w./:=@-]+$/.test(arg) ? arg : `"${arg.replaceAll(/[$`"\\]/g, '\\$&')}"`;
