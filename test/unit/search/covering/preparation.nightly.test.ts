import { expect, test } from 'vitest';
import { type Configuration, configure } from '../../../../checker/language/spec/configuration.ts';
import { CoveringSearch } from '../../../../checker/search/covering/search.ts';
import { compile } from '../../../../checker/search/fast-engine/compile.ts';
import { pbftSpec } from '../../../../specs/pbft.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { simplex } from './simplex.ts';

/** Searches until the first property is violated, and lists the activities that the progress line would show. */
function run(declared: Configuration) {
  const environment = { ...declared.environment, ignored: 'kept' } as const;
  const configuration = { ...declared, environment };
  const compiled = compile(configuration, searching('bfs', { symmetry: true }));
  const goal = { maxStates: 10_000, isEnough: (found: readonly number[]) => found.includes(0) };
  const search = new CoveringSearch(compiled, configuration, goal);
  const activities = new Set(Array.from(search.run(), () => search.activity?.name));
  return { activities, isViolated: search.findings.found.has(0) };
}

test('the search names the work that adds no states', () => {
  expect(run(configure(pbftSpec, { set: { rounds: 2 } })).activities).toEqual(
    new Set([undefined, 'covering search', 'sampling executions', 'comparing messages']),
  );
});

test('a bug is found by sampling if the model has very many local states', () => {
  const { activities, isViolated } = run(configure(simplex, { variant: 'bug' }));
  expect(isViolated).toBe(true);
  expect([...activities].at(-1)).toBe('sampling executions');
});
