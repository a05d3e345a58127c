import type { SourceLocation } from '../../language/findings/source-location.ts';
import { choicesOf, parameterOf } from '../../language/model/parameters.ts';
import { configure } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { SpecSettings } from '../../language/spec/variant.ts';
import { functionLocation } from '../../search/diagnostics/function-location.ts';
import type { ReadFile } from '../render/formats/source-locator.ts';
import type { Sources } from './page-data.ts';
import { unlessThrown } from './position.ts';

/** Locates the handlers of some specs. The page can change settings, so a handler that a menu exchanges gets no location. */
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

type Handler = readonly [name: string, run: object | undefined];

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
