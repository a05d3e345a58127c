/** Points an error about an impure or asymmetric function, or an invalid result, to its source. The engines know functions only by name. */

import { formatLocation } from '../../language/findings/source-location.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { userDefinitionOf } from '../../language/values/wrappers.ts';
import { functionLocation } from '../reflection/function-location.ts';
import { handlerName, handlersOf } from '../semantics/handlers.ts';
import type { Transition } from '../semantics/transition.ts';

/**
 * Inserts the file and line of a function after the first line of a message, if they are known.
 * @param step the step that runs the function; without it, the message must begin with the function's name
 */
export function withFunctionSource(
  message: string,
  configuration: Configuration,
  step?: Transition,
): string {
  const { spec, model, properties } = configuration;
  const isNamed = (name: string) =>
    [spec, model.name].some((owner) =>
      [' ', ':'].some((end) => message.startsWith(`${owner}: ${name}${end}`)),
    );
  const [, fn] =
    (step
      ? handlersOf(configuration).find(([name]) => name === handlerName(step, configuration))
      : namedFunctions(configuration).find(([name]) => isNamed(name))) ?? [];
  const location = fn
    ? functionLocation(userDefinitionOf(fn))
    : properties.find(({ name }) => isNamed(`property "${name}"`))?.declaration?.location;
  return location ? message.replace(/$/m, () => `\n  at ${formatLocation(location)}`) : message;
}

type Named = readonly [name: string, fn: object | undefined];

/** The names under which errors mention a role's `initial`. */
const INITIAL = ['initial', 'the first initial state', 'the post-crash state'];

function namedFunctions({ model: { actions, roles, history }, bounds }: Configuration): Named[] {
  const quoted = (kind: string, functions: Readonly<Record<string, object | undefined>> = {}) =>
    Object.entries(functions).map(([name, fn]): Named => [`${kind} "${name}"`, fn]);
  const ofRoles = Object.entries(roles).flatMap(([roleName, role]) =>
    [
      ...quoted('action', role.actions),
      ...quoted('handler', role.on),
      ...quoted('timer', role.timers),
      ...INITIAL.map((name): Named => [name, role.initial]),
      ...Object.entries({
        recover: role.recover,
        onDisconnect: role.onDisconnect,
        alphabet: role.alphabet,
      }),
      ['history note', history?.observers[roleName]] as const,
    ].map(([name, fn]): Named => [`${name} of role ${roleName}`, fn]),
  );
  return [
    ...ofRoles,
    ...actions.map(({ name, act, each }): Named => [`action "${name}"`, each?.act ?? act]),
    ...bounds.flatMap(({ name, measure }): Named[] =>
      'compute' in measure ? [[`bound "${name}"`, measure.compute]] : [],
    ),
    ['history record', history?.record],
  ];
}
