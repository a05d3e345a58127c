/** The browser entry point of the explorer. The bundle calls `open` with the user's spec modules. */

import { type ComponentChildren, options, render } from 'preact';
import { ignoringErrors, thrownMessage } from '../../../language/errors.ts';
import { exportedSpecs } from '../../../language/spec/exported-specs.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import { escapeInvisibleInLines } from '../../../language/values/escape.ts';
import { supplyParameterNames } from '../../../search/trace/causes/overrides.ts';
import type { PageData } from '../page-data.ts';
import { PathReplayer } from '../replayed-path.ts';
import { Explorer } from './explorer.tsx';
import { persistSession } from './session.ts';

/** All panes show names and values from the model, so control characters are escaped in one place, where Preact creates elements. */
options.vnode = ({ props }) => {
  if (typeof props === 'object' && props !== null && 'children' in props)
    props.children = escapeChildren(props.children);
};

const escapeChildren = (children: ComponentChildren): ComponentChildren => {
  if (typeof children === 'string') return escapeInvisibleInLines(children);
  return Array.isArray(children) ? children.map(escapeChildren) : children;
};

const data: PageData = JSON.parse(
  document.querySelector('script[type="application/json"]')?.textContent ?? '',
);

/** The bundle reads this instead of `process.env`, so it is defined before the user's modules load. */
Object.assign(globalThis, {
  $holdsEnvironment: new Proxy(data.environment ?? {}, {
    get(environment, name: string) {
      if (environment[name] !== null) return environment[name];
      throw new Error(`The page does not contain the environment variable ${name}.`);
    },
  }),
});

/**
 * Shows the explorer for the specs that some modules export. A module may throw while it loads, as one that uses `Buffer` does. Its specs
 * then show the traces from Node.js, unless a report has no other module, and stays as it is without scripts.
 */
export function open(loaders: Readonly<Record<string, () => object>>): void {
  const modules: Record<string, object> = {};
  let failure: string | undefined;
  for (const [file, load] of Object.entries(loaders)) {
    try {
      modules[file] = load();
    } catch (error) {
      failure = thrownMessage(error);
    }
  }
  const hasLoaded = failure === undefined || Object.keys(modules).length > 0;
  if (hasLoaded || data.served) showExplorer(exportedSpecs(modules));
  if (hasLoaded) return;
  const notice = document.createElement('p');
  notice.className = 'message violated';
  notice.textContent = `This page has no explorer. The model cannot run in a browser: ${failure}`;
  document.querySelector('main header, main h1')?.after(notice);
}

function showExplorer(exported: readonly Spec[]): void {
  const specs = exported.filter(({ name }) => data.report?.runnable.includes(name) ?? true);
  for (const { name: spec, model } of specs)
    for (const [name, rule] of Object.entries(model.rules))
      supplyParameterNames(rule, data.sources.parameters?.[`${spec} ${name}`] ?? []);
  const main = document.querySelector('main');
  if (main === null) return;
  main.replaceChildren();
  const replayer = new PathReplayer(specs);
  const { served } = data;
  // A browser may forbid storage.
  if (served) ignoringErrors(() => persistSession(served.subject));
  render(<Explorer replayer={replayer} specs={specs} data={data} />, main);
}
