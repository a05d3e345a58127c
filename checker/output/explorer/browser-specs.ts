/** Bundles as many specs of a report as a browser can run, so that one which needs Node.js does not take the explorer from the others. */

import { getOrCreate } from '../../language/collections.ts';
import { ModelError } from '../../language/errors.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { redactText } from '../../language/values/secrets.ts';
import type { Bundle } from './html.ts';

/** @throws ModelError if one of the modules cannot run in a browser */
export type BundleModules = (modules: readonly string[]) => Promise<Bundle>;

interface BrowserSpecs {
  readonly script: Bundle;
  /** The specs that the script has, unless the module that declares one does not export it. */
  readonly runnable: readonly Spec[];
  /** By the names of specs, why a browser cannot run the spec, or cannot load the file that exports it. */
  readonly obstacles: ReadonlyMap<string, string>;
}

/** The files that export some specs. */
export const modulesOf = (specs: readonly Spec[]): readonly string[] => [
  ...new Set(specs.flatMap(({ file }) => file ?? [])),
];

/** If the file of a spec needs Node.js, it may only re-export the spec, so the module that declares it is tried too. */
export async function bundleSpecs(
  specs: readonly Spec[],
  bundle: BundleModules,
): Promise<BrowserSpecs> {
  const attempts = new Map<string, Promise<Bundle | string>>();
  const attempt = (some: readonly Spec[]) =>
    getOrCreate(attempts, modulesOf(some).join('\n'), () =>
      bundle(modulesOf(some)).catch(reasonOf),
    );
  const obstacles = new Map<string, string>();
  for (const { name, model } of specs)
    if (model.isLive)
      obstacles.set(name, `The code of ${name} is re-executed, and stores no states.`);
  const stored = specs.filter(({ name }) => !obstacles.has(name));
  const whole = await attempt(stored);
  if (typeof whole !== 'string') return { script: whole, runnable: stored, obstacles };
  const runnable: Spec[] = [];
  for (const spec of stored) {
    const own = await attempt([spec]);
    const file = typeof own === 'string' ? spec.declaration.location?.file : spec.file;
    if (typeof own === 'string') obstacles.set(spec.name, own);
    if (file !== undefined && typeof (await attempt([{ ...spec, file }])) !== 'string')
      runnable.push({ ...spec, file });
  }
  return { script: await bundle(modulesOf(runnable)), runnable, obstacles };
}

function reasonOf(error: unknown): string {
  if (error instanceof ModelError) return redactText(error.message);
  throw error;
}
