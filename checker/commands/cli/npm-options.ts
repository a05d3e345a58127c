/** Detects a forgotten `--`. `npm run` then takes the options as its own, and leaves each in the environment as `npm_config_NAME`. */

import { ignoringErrors, UsageError } from '../../language/errors.ts';
import { withCurrentNames } from '../../language/former-names.ts';
import { parseParameter } from '../../language/model/parameters.ts';
import { ENVIRONMENT_PARAMETERS } from '../../language/spec/environment.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { checkCommand } from '../../output/report/check-command.ts';
import { GUESSED_OPTIONS } from './guesses.ts';
import { COMMANDS, flagOf } from './options.ts';

type EnvironmentVariables = Readonly<Record<string, string | undefined>>;

export const AFTER_DASHES = "Put options after -- (in PowerShell, write '--')";

/** Settings that npm may have from `.npmrc`, and whose names a spec might use too. */
const NPM_SETTINGS =
  `access also audit before browser ca cache cafile call cert cidr color cpu depth description dev diff editor
  expires force fund git global globalconfig heading include json key libc link location loglevel long
  maxsockets message name nodedir noproxy offline omit only optional orgs os otp package packages parseable
  password prefix preid production progress provenance proxy python registry save scopes searchexclude
  searchlimit searchopts searchstaleness shell shrinkwrap tag target timeout timing umask unicode usage
  userconfig version versions viewer which workspace workspaces yes`.split(/\s+/);

/** The value of an option: `true` if it had none, and empty if it was negated. `npx` takes no options, but passes on those of `.npmrc`. */
function takenValue(name: string, environment: EnvironmentVariables): string | undefined {
  if (environment['npm_command'] === 'exec' || NPM_SETTINGS.includes(name.toLowerCase()))
    return undefined;
  const value = environment[`npm_config_${name.toLowerCase().replaceAll('-', '_')}`];
  // `.npmrc` may also have the scope of a company's packages.
  return value?.startsWith('@') ? undefined : value;
}

/** The options of `check` that npm has taken, and the common guesses at them. */
export function optionsConsumedByNpm(environment: EnvironmentVariables): readonly string[] {
  const flags = [...Object.keys(COMMANDS.check.options).map(flagOf), ...GUESSED_OPTIONS.keys()];
  return flags.flatMap((flag) => {
    const value = takenValue(flag.slice(2), environment);
    if (flag === '--symmetry' && value === '') return '--no-symmetry';
    if (!value) return [];
    return value === 'true' ? flag : `${flag}=${value}`;
  });
}

/** Warns of guesses that are also options of npm, and so may be intended. npm reads `--dfs` as `-d -f -s`. */
export function npmWarning(environment: EnvironmentVariables): string | undefined {
  const {
    npm_config_force: force,
    npm_config_loglevel: level,
    npm_config_depth: depth,
  } = environment;
  const guess = force === 'true' && level === 'silent' ? '--dfs' : Number(depth) > 0 && '--depth';
  if (!guess || environment['npm_command'] === 'exec') return undefined;
  return `Warning: if you typed ${guess}, npm consumed it, and this check ran without it. ${AFTER_DASHES}, and use ${GUESSED_OPTIONS.get(guess)}.\n`;
}

/**
 * @param given the settings on the command line, where a script may have put the value that npm has taken
 * @throws UsageError if npm has taken an option that is named like a setting of the spec, such as `--clients=5`
 */
export function rejectConsumedSettings(
  spec: Spec,
  given: object,
  environment: EnvironmentVariables,
): void {
  const parameters = new Map([
    ...(spec.model.kind === 'protocol' ? ENVIRONMENT_PARAMETERS : []),
    ...Object.entries(withCurrentNames(spec, spec.parameters)),
  ]);
  for (const name of [...parameters.keys(), ...Object.keys(spec.model.rules)]) {
    const taken = takenValue(name, environment);
    if (taken === undefined || name in given) continue;
    const [parameter, text] = [parameters.get(name), taken || 'false'];
    const value = parameter ? ignoringErrors(() => parseParameter(name, parameter, text)) : text;
    const command = checkCommand(spec, { set: { [name]: value ?? 'VALUE' } });
    throw new UsageError(
      `npm consumed --${name} instead of passing it on. ${AFTER_DASHES}, and use --set: ${command}`,
    );
  }
}
