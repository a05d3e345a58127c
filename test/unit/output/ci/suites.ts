import type { Suite } from '../../../../checker/output/ci/suite.ts';
import { committed } from '../render/formats/committed.ts';

/** Every committed counterexample as the failure of a check. */
export const suites: readonly Suite[] = committed.map(([path, trace]) => {
  const location = { file: `specs/${trace.spec}.ts`, line: 3 };
  const { name, reason } = trace.property;
  return {
    name: path,
    verdict: 'VIOLATED',
    seconds: 1.5,
    states: 1000,
    locator: { ofProperty: () => location, ofStep: () => location },
    cases: [{ name, state: 'failed', message: reason, trace, location }],
  };
});
