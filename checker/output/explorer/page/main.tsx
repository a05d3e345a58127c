/** The browser entry point of the explorer. The bundle calls `open` with the user's spec modules. */

import { type ComponentChildren, options, render } from 'preact';
import { exportedSpecs } from '../../../language/spec/exported-specs.ts';
import { escapeInvisibleInLines } from '../../../language/values/escape.ts';
import { supplyParameterNames } from '../../../search/trace/causes/overrides.ts';
import type { PageData } from '../page-data.ts';
import { PathReplayer } from '../replayed-path.ts';
import { Explorer } from './explorer.tsx';
import { restoreTrace } from './live-reload.ts';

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

/** Shows the explorer for the specs that some modules export. */
export function open(modules: Readonly<Record<string, object>>): void {
  const specs = exportedSpecs(modules);
  for (const { name: spec, model } of specs)
    for (const [name, rule] of Object.entries(model.rules))
      supplyParameterNames(rule, data.sources.parameters?.[`${spec} ${name}`] ?? []);
  const main = document.querySelector('main');
  if (main === null) return;
  main.replaceChildren();
  const replayer = new PathReplayer(specs);
  const notice = data.served && restoreTrace(replayer, data.start, data.served);
  render(<Explorer replayer={replayer} specs={specs} data={data} notice={notice} />, main);
}
