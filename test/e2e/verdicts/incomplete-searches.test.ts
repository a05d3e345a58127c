import { expect, test } from 'vitest';
import {
  atMostOverall,
  behaviour,
  eventually,
  rising,
  spec,
  stepInvariant,
  system,
  weak,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { searching } from '../../oracles/reference/agreement.ts';

test('an execution does not stop in an unexpanded state whose only step a bound prunes', async () => {
  const counter = system({
    name: 'counter',
    define: () => behaviour({ n: 0 }, { up: ({ n }) => ({ n: n + 1 }) }),
  });
  const configuration = configure(
    spec(counter, {
      about: 'a counter',
      properties: [eventually('it reaches five', ({ n }) => n === 5, { fairness: weak('up') })],
      bounds: { most: atMostOverall(2, ({ n }) => n) },
    }),
  );
  const { outcome } = await checkConfiguration(
    configuration,
    searching('bfs', { limits: { depth: 2 } }),
  );
  expect(outcome).toBe('inconclusive');
});

test('random walks check a property of two states in a model with rising numbers', async () => {
  const Term = rising('term');
  const terms = system({
    name: 'terms',
    define: () =>
      behaviour(
        { term: Term.first, isLeader: true },
        { next: ({ term }) => ({ term: term.next, isLeader: false }) },
      ),
  });
  const configuration = configure(
    spec(terms, {
      about: 'a leader',
      rising: { term: 2 },
      properties: [
        stepInvariant('it stays', (before, after) => !before.isLeader || after.isLeader),
      ],
    }),
  );
  const options = searching('random', { limits: { states: 100, seconds: 20 } });
  const { properties } = await checkConfiguration(configuration, options);
  expect(properties[0]?.path?.steps).toHaveLength(1);
});
