import { existsSync, readFileSync } from 'node:fs';
import { createLocator } from '../../../../checker/output/render/formats/source-locator.ts';
import type { Suite } from '../../../../checker/output/render/formats/suite.ts';
import { committed } from './committed.ts';

const read = (path: string): string | undefined =>
  existsSync(path) ? readFileSync(path, 'utf8') : undefined;

/** Every committed counterexample as the failure of a check. */
export const suites: readonly Suite[] = committed.map(([path, trace]) => {
  const locator = createLocator(`specs/${trace.spec}.ts`, read);
  const { name, reason } = trace.property;
  const location = locator.ofProperty(name);
  return {
    name: path,
    verdict: 'VIOLATED',
    seconds: 1.5,
    states: 1000,
    locator,
    cases: [{ name, state: 'failed', message: reason, trace, location }],
  };
});
