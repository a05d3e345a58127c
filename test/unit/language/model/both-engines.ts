import { processes, type Spec } from '../../../../checker/index.ts';
import { ModelError } from '../../../../checker/language/errors.ts';
import type { EngineName } from '../../../../checker/search/engine/result.ts';
import { searchSpec } from '../../search/search-spec.ts';

/** The verdict of an engine, or the reason for which it rejects a model. */
async function resultOf(faulty: Spec, engine: EngineName): Promise<string> {
  try {
    const { outcome, properties } = await searchSpec(faulty, { engine });
    return `${outcome}${properties.map(({ path }) => (path ? ` after ${path.steps.length}` : '')).join('')}`;
  } catch (error) {
    if (!(error instanceof ModelError)) throw error;
    const [, remedy] =
      /(compare them with equals|may iterate in different orders)/.exec(error.message) ?? [];
    return remedy ?? error.message;
  }
}

export const resultsOf = (faulty: Spec) =>
  Promise.all([resultOf(faulty, 'fast'), resultOf(faulty, 'reference')]);

export const IDENTITY = 'compare them with equals';

export const replicas = processes('replica', 3);
