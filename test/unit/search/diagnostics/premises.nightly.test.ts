import { expect, test } from 'vitest';
import { behaviour, formula, leadsTo, reachable, spec, system } from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';

const model = system({
  name: 'vacuous-formula',
  define: () => behaviour({ n: 0 }, { add: ({ n }) => n < 3 && { n: n + 1 } }),
});

const vacuousFormula = spec(model, {
  about: 'a formula whose trigger never occurs',
  properties: [
    formula('4 leads to 9', ({ always, implies, eventually }) =>
      always(
        implies(
          ({ n }) => n === 4,
          eventually(({ n }) => n === 9),
        ),
      ),
    ),
  ],
});

test('the premise of a formula is not tested, unlike that of leadsTo or a witness', async () => {
  expect((await checkCommand(vacuousFormula, '--strict')).code).toBe(0);
  const tested = spec(model, {
    about: 'the same premise',
    properties: [
      leadsTo(
        '4 leads to 9',
        ({ n }) => n === 4,
        ({ n }) => n === 9,
      ),
      reachable('4 occurs', ({ n }) => n === 4),
    ],
  });
  const { code, text } = await checkCommand(tested);
  expect(code).toBe(1);
  expect(text).toContain('[vacuous-property: 4 leads to 9]');
});
