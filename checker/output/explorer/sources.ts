/** Collects the source locations of a model's handlers, so that the explorer can link each step to the code that it ran. */

import type { SourceLocation } from '../../language/findings/source-location.ts';
import { choicesOf, parameterOf } from '../../language/model/parameters.ts';
import { configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { SpecSettings } from '../../language/spec/variant.ts';
import { functionLocation } from '../../search/diagnostics/function-location.ts';
import type { ReadFile } from '../render/formats/source-locator.ts';
import type { Sources } from './page-data.ts';
import { unlessThrown } from './position.ts';

/** The user can change settings in the page, so a handler that differs between the values of a setting gets no location. */
export function sourcesOf(specs: readonly Spec[], read: ReadFile): Sources {
  const handlers: Record<string, SourceLocation | null> = {};
  for (const spec of specs) {
    const menus = Object.entries(spec.model.parameters).flatMap(([name, declared]) =>
      choicesOf(parameterOf(declared)).map((word) => ({ [name]: word })),
    );
    for (const [name, run] of [{}, ...menus].flatMap((set) => handlersOf(spec, set))) {
      const key = `${spec.name} ${name}`;
      const [found = null, known = found] = [run && functionLocation(run), handlers[key]];
      handlers[key] = known?.file === found?.file && known?.line === found?.line ? found : null;
    }
  }
  const files = new Set(Object.values(handlers).flatMap((location) => location?.file ?? []));
  return { handlers, files: Object.fromEntries([...files].map((file) => [file, read(file)])) };
}

type Handler = readonly [name: string, handler: object | undefined];

function handlersOf(spec: Spec, set: SpecSettings): readonly Handler[] {
  const model = unlessThrown(() => configure(spec, { set }).model);
  if (typeof model === 'string') return [];
  const named = (prefix: string, all: Readonly<Record<string, object | undefined>> = {}) =>
    Object.entries(all).map(([name, run]): Handler => [`${prefix} ${name}`, run]);
  return [
    ...model.actions.map(({ name, act, each }): Handler => [name, each?.act ?? act]),
    ...Object.entries(model.roles).flatMap(([role, { actions, on, timers, recover }]) => [
      ...named(role, { restart: recover }),
      ...named(`${role} act`, actions),
      ...named(`${role} deliver`, on),
      ...named(`${role} timer`, timers),
    ]),
  ];
}
