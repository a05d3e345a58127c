import { expect } from 'vitest';
import type { Spec } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import { withSizeLimits } from '../../../../oracles/reference/size-limits.ts';

/** The error, or the warning, for a spec that declares processes as symmetric, but treats them differently. */
export async function errorOf(asymmetric: Spec): Promise<string> {
  // Without symmetry the spec is valid.
  await checkConfiguration(configure(asymmetric), searching('bfs', { keepGoing: true }));
  const error = await errorWithSymmetry(asymmetric);
  // Direct calls must expose the same asymmetry.
  if (configure(asymmetric).model.kind === 'system')
    expect(
      await withSizeLimits({ minMisses: 1, testsBeforeDirectCalls: 0 }, () =>
        errorWithSymmetry(asymmetric),
      ),
    ).toBe(error);
  return error;
}

async function errorWithSymmetry(asymmetric: Spec): Promise<string> {
  const reduced = searching('bfs', { symmetry: true, keepGoing: true });
  const result = await checkConfiguration(configure(asymmetric), reduced).catch(
    (error: Error) => error,
  );
  return (result instanceof Error ? result.message : result.asymmetry) ?? 'nothing';
}

export const firstLine = async (asymmetric: Spec): Promise<string> =>
  (await errorOf(asymmetric)).split('\n')[0] ?? '';
