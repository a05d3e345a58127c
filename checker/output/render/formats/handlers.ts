/** Names the functions of a model, so that a step can be linked to the code that it ran. */

import type { Configuration } from '../../../language/spec/configuration.ts';
import type { Transition } from '../../../search/semantics/transition.ts';
import { laneOf } from '../../../search/semantics/transition-text.ts';

export type Handler = readonly [name: string, handler: object | undefined];

export function handlersOf({ model }: Configuration): readonly Handler[] {
  const withPrefix = (prefix: string, byName: Readonly<Record<string, object | undefined>> = {}) =>
    Object.entries(byName).map(([name, handler]): Handler => [`${prefix} ${name}`, handler]);
  return [
    ...model.actions.map(({ name, act, each }): Handler => [name, each?.act ?? act]),
    ...Object.entries(model.roles).flatMap(([role, { actions, on, timers, recover }]) => [
      ...withPrefix(role, { restart: recover }),
      ...withPrefix(`${role} act`, actions),
      ...withPrefix(`${role} deliver`, on),
      ...withPrefix(`${role} timer`, timers),
    ]),
  ];
}

/** The name that `handlersOf` gives to the function that a transition runs. */
export function handlerName(step: Transition, { model }: Configuration): string {
  const role = model.processes.find(({ id }) => String(id) === laneOf(step))?.roleName;
  if ('action' in step) return step.kind === 'act' ? `${role} act ${step.action}` : step.action;
  if (step.kind === 'timer') return `${role} timer ${step.timer}`;
  return step.kind === 'deliver' ? `${role} deliver ${step.message.kind}` : `${role} ${step.kind}`;
}
