/** Collects the source locations of a model's handlers, so that the explorer can link each step to the code that it ran. */

import { fromKeys } from '../../language/collections.ts';
import type { SourceLocation } from '../../language/findings/source-location.ts';
import { choicesOf, parameterOf } from '../../language/model/parameters.ts';
import { configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { SpecSettings } from '../../language/spec/variant.ts';
import { functionLocation } from '../../search/diagnostics/function-location.ts';
import type { ReadFile } from '../render/formats/source-locator.ts';
import type { HandlerSources } from './page-data.ts';
import { resultOrMessage } from './state-node.ts';

/** The user can change settings in the page, so a handler that differs between the values of a setting gets no location. */
export function locateHandlers(specs: readonly Spec[], read: ReadFile): HandlerSources {
  const handlers: Record<string, SourceLocation | null> = {};
  for (const spec of specs) {
    const alternatives = Object.entries(spec.model.parameters).flatMap(([name, declaration]) =>
      choicesOf(parameterOf(declaration)).map((value) => ({ [name]: value })),
    );
    for (const [name, handler] of [{}, ...alternatives].flatMap((set) => handlersOf(spec, set))) {
      const key = `${spec.name} ${name}`;
      const location = (handler && functionLocation(handler)) ?? null;
      const { [key]: previous = location } = handlers;
      handlers[key] =
        previous?.file === location?.file && previous?.line === location?.line ? location : null;
    }
  }
  const files = new Set(Object.values(handlers).flatMap((location) => location?.file ?? []));
  return { handlers, files: fromKeys([...files], read) };
}

type Handler = readonly [name: string, handler: object | undefined];

function handlersOf(spec: Spec, set: SpecSettings): readonly Handler[] {
  const model = resultOrMessage(() => configure(spec, { set }).model);
  if (typeof model === 'string') return [];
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
