import { configure } from '../../checker/language/spec/configuration.ts';
import type { Selection } from '../../checker/language/spec/selection.ts';
import type { Spec } from '../../checker/language/spec/spec.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { searching } from '../oracles/reference/agreement.ts';

/** The labels of the violated properties, in a search for only one. */
export async function violations(spec: Spec, label: string, selection: Partial<Selection>) {
  const configuration = configure(spec, { ...selection, selectedProperties: [label] });
  const result = await checkConfiguration(configuration, searching('bfs', { symmetry: true }));
  return result.properties
    .filter(({ status }) => status === 'violated')
    .map(({ name }) => spec.labels[name]);
}
