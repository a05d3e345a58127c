/** Names the functions of a model, so that a step can be linked to the code that it ran. */

import type { Configuration } from '../../language/spec/configuration.ts';
import { functionsOf } from './action-names.ts';
import { attemptedStep, type Transition } from './transition.ts';
import { actionOf, laneOf } from './transition-text.ts';

export const handlersOf = ({ model }: Configuration) =>
  functionsOf(model).map(({ role, name, fn }) => [role ? `${role} ${name}` : name, fn] as const);

/** The name that `handlersOf` gives to the function that a transition runs. */
export function handlerName(step: Transition, { model }: Configuration): string {
  const role = model.processes.find(({ id }) => String(id) === laneOf(step))?.roleName;
  const name = actionOf(attemptedStep(step));
  return role ? `${role} ${name}` : name;
}
