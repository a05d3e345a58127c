/** Searches for tables with exact counts. They skip the tests of purity and the diagnostics, which cost more than such a small search. */

import type { Spec } from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';

export type Settings = Readonly<Record<string, number>>;

/** Returns the number of states or executions if the spec's only property has this status, and otherwise the statuses of all. */
async function countWith(expected: string, subject: Spec, set: Settings): Promise<number | string> {
  const configuration = configure(subject, { set });
  const options = { strategy: 'bfs', seed: 1, limits: {}, purpose: 'control' } as const;
  const { properties, states } = await checkConfiguration(configuration, options);
  const own = properties.find(({ name }) => name === configuration.properties[0]?.name);
  if (own?.status === expected) return states;
  return properties.map(({ name, status }) => `${name}: ${status}`).join(', ');
}

export const countUntilViolation = (subject: Spec, set: Settings = {}) =>
  countWith('violated', subject, set);

export const countOfPass = (subject: Spec, set: Settings = {}) => countWith('holds', subject, set);
