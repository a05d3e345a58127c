import { expect, test } from 'vitest';
import { behaviour, choice, integer, invariant, spec, system } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { type Selection, selectionOf } from '../../../../checker/language/spec/selection.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching, withoutCosts } from '../../../oracles/reference/agreement.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { ticketSpec } from '../../commands/cli/tickets.ts';

const OPTIONS = searching('bfs');

test.each<Partial<Selection>>([
  { variant: 'sells-twice', scope: 'two buyers' },
  { set: { buyers: '2', inFlight: 1 } },
  {
    scope: 'two buyers',
    mutation: { rule: 'isFree', within: undefined, replacement: { result: true } },
  },
])('another process makes the same configuration from its selection: %j', async (chosen) => {
  const configuration = configure(ticketSpec, chosen);
  const again = configure(ticketSpec, JSON.parse(JSON.stringify(selectionOf(configuration))));
  expect(again.parameters).toEqual(configuration.parameters);
  const [one, other] = [
    await checkConfiguration(configuration, OPTIONS),
    await checkConfiguration(again, OPTIONS),
  ];
  expect(withoutCosts(other)).toEqual(withoutCosts(one));
  expect(one.outcome).toBe(chosen.set === undefined ? 'violated' : 'holds');
});

test('parameters of a state-machine model can have the names of faults, since it has none', async () => {
  const parameters = {
    loss: integer(2, { from: 0, to: 3 }),
    pause: true,
    network: choice('a', 'b'),
  };
  const parcels = system({
    name: 'parcels',
    parameters,
    define: ({ loss }) =>
      behaviour({ lost: 0 }, { lose: ({ lost }) => lost < loss && { lost: lost + 1 } }),
  });
  const parcelsSpec = spec(parcels, {
    about: 'parcels that are lost',
    properties: [invariant('one is left', ({ lost }) => lost < 3)],
    variants: { careless: { set: { loss: 3 }, violates: 'one is left' } },
  });
  const { code, out } = await run(['check', 'parcels'], [parcelsSpec]);
  expect(code).toBe(0);
  expect(out).toContain('parameters  loss = 2; pause = true; network = a\n');
  expect((await run(['check', 'parcels', '--set', 'loss=3'], [parcelsSpec])).code).toBe(1);
});
