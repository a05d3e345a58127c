import { Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  each,
  forEach,
  invariant,
  rulebook,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const rules = rulebook({ isAllowed: (so: boolean) => so });

const shelf = system({
  name: 'shelf',
  rules,
  define: () =>
    behaviour(
      { left: Set([1, 2]), taken: 0 },
      {
        take: forEach(
          ({ left }) => left,
          ({ left, taken }, one) =>
            rules.isAllowed(taken < 1) && { left: left.delete(one), taken: taken + 1 },
        ),
      },
    ),
});

const { role, protocol, step } = vocabulary<{ readonly kind: 'true' | 'false' }, 'node'>();

const gossip = protocol({
  name: 'gossip',
  rules,
  roles: () => ({
    node: {
      count: 2,
      role: role<number>({
        initial: () => 0,
        on: { false: () => step(1) },
        alphabet: () => [{ kind: rules.isAllowed(false) ? 'false' : 'true' }],
      }),
    },
  }),
});

test.each<[string, Spec]>([
  [
    'an action for each member of the state',
    spec(shelf, {
      about: 'one is taken',
      properties: [invariant('one at most', ({ taken }) => taken <= 1)],
      variants: { greedy: { set: { isAllowed: true }, violates: 'one at most' } },
    }),
  ],
  [
    'what a Byzantine process may send',
    spec(gossip, {
      about: 'nothing false is told',
      properties: [
        invariant(
          'it is true',
          each('node', (heard) => heard === 0),
        ),
      ],
      faults: { byzantine: 1 },
      variants: { lies: { set: { isAllowed: true }, violates: 'it is true' } },
    }),
  ],
])('a rule is replaced in %s', async (_, about) => {
  const [variant] = Object.keys(about.variants);
  for (const engine of ['fast', 'reference'] as const) {
    expect((await checkConfiguration(configure(about), searching('bfs', { engine }))).outcome).toBe(
      'holds',
    );
    const broken = await checkConfiguration(
      configure(about, { variant }),
      searching('bfs', { engine }),
    );
    expect(broken.outcome).toBe('violated');
  }
});

test('a rule that selects the members of a split set is replaced', async () => {
  const selecting = rulebook({ candidates: (left: Set<number>) => left });
  const define = () =>
    behaviour(
      { left: Set([1, 2]), last: 0 },
      {
        take: forEach(
          ({ left }) => selecting.candidates(left),
          ({ left }, one) => ({ left: left.delete(one), last: one }),
        ),
      },
    );
  const replaced = spec(system({ name: 'shelf', rules: selecting, define }), {
    about: 'an item is taken that was never there',
    rules: { candidates: (left) => left.add(3) },
    properties: [invariant('it was there', ({ last }) => last < 3)],
  });
  const options = searching('bfs', { engine: 'plain', purpose: 'engine test' });
  expect((await checkConfiguration(configure(replaced), options)).outcome).toBe('violated');
});
